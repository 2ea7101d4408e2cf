// Runs the module on one slot. Its steps are memoized, because most slots of a run go through the same few states.

import { join } from 'node:path';
import { compileModel, type Engine, type Evaluator, evaluator, type Modules } from '@synod/compiler';
import { type EngineHeap, heapOf } from '@synod/compiler/internal';
import type { Project } from '@synod/models/internal';
import {
  type Conjunct,
  isStressTest,
  namedValues,
  once,
  type ResultCache,
  withRelativePath,
} from '@synod/state-space/internal';
import { openModule } from '@synod/state-space/node/internal';
import { type Config, key, parseConfig, parseValue, set, type TlaValue } from '@synod/tla';
import { readText } from '@synod/tla/node/internal';
import { type Action, signatures } from './lines.js';
import { type RuleName, rules } from './rules.js';

const root = 'ObservedPaxosTrace';

/** An engine keeps every value that it has seen, so it is replaced at about this size. */
const maxBytes = isStressTest ? 0 : 16_000_000;
const bytesPerMemo = 600;

type Numbers = readonly number[];

/** A line, and what it can read of the variables that all slots share. Acceptors are numbered from 1. */
export type Step = readonly [
  action: Action | 'DecideInOneLog' | 'Report',
  node: number,
  ballot: Numbers,
  valueOrAcceptors: number | Numbers,
  isRequested: boolean,
  promises: readonly (readonly [acceptor: number, floor: Numbers, hasPromisedBallot: boolean])[],
  configured: readonly (readonly [node: number, start: number, acceptors: Numbers])[],
  members: Numbers,
  decided?: Numbers,
  reported?: readonly (readonly [ballot: Numbers, value: number])[],
];

/** A value of `slots`, which is the first variable. */
export interface SlotState {
  readonly engine: Engine;
  readonly words: Int32Array;
  readonly successors: Map<string, SlotState | false>;
  text?: string;
}

export type ModelLoader = (constants: { readonly [name: string]: TlaValue }) => SlotModel;

export async function loadObservedPaxos({ specs }: Project, cache?: ResultCache): Promise<ModelLoader> {
  const file = join(specs, `${root}.tla`);
  const cfg = join(specs, `${root}.cfg`);
  const { modules } = await openModule(file, undefined, undefined, cache);
  return observedPaxosLoader(modules, parseConfig(await readText(cfg), cfg));
}

/** Runs share a compiled model if their constants differ only in names. */
export function observedPaxosLoader(modules: Modules, base: Config): ModelLoader {
  const models = new Map<string, SlotModel>();
  return (own) => {
    if (models.size > 32) models.clear();
    return models.getOrInsertComputed(key(own), () => {
      const config = { ...base, constants: { ...base.constants, ...own } };
      // The engine's own memoization would not be used, and takes a third of the compilation.
      const { engine } = compileModel({ modules, root, config, memo: false });
      return new SlotModel(
        engine,
        once(() => evaluator(modules, root, config.constants, config)),
      );
    });
  };
}

export class SlotModel {
  engine: Engine;
  /** The steps so far. One that is not memoized counts as several. */
  work = 0;
  readonly #text: () => Evaluator;
  #initial: readonly TlaValue[] = [];
  /** By their first word, and by their text. */
  readonly #states = new Map<number | string, SlotState>();
  #memos = 0;

  /** @param text evaluates the module's source, which only an explanation needs */
  constructor(engine: Engine, text: () => Evaluator) {
    this.engine = engine;
    this.#text = text;
    engine.init(() => {
      this.#initial = engine.decode(engine.successor, 0);
    });
  }

  save(state: SlotState): string {
    state.text ??= key(state.engine.decode(state.words, 0)[0] as TlaValue);
    return state.text;
  }

  /** The empty text stands for the empty slot. */
  load(text: string): SlotState {
    return this.#states.getOrInsertComputed(text, () => {
      this.engine.encode(text === '' ? this.#initial : this.#initial.with(0, parseValue(text)));
      return this.#successor();
    });
  }

  /** Returns false if the step is disabled. */
  next(state: SlotState, step: Step): SlotState | false {
    this.work += 1;
    return state.successors.getOrInsertComputed(stepKey(step), () => {
      this.work += 8;
      this.#reclaim();
      let next: SlotState | false = false;
      this.engine.next(this.#encode(state, step), 0, () => {
        next = this.#successor();
      });
      return next;
    });
  }

  /** The first false guard of a disabled step. */
  explain(state: SlotState, step: Step): { readonly rule: RuleName; readonly conjunct: Conjunct } {
    const [action, ...rest] = step;
    if (action === 'DecideInOneLog' && this.next(state, ['Decide', ...rest]) === false)
      return this.explain(state, ['Decide', ...rest]);
    const values = namedValues(this.engine.variables, this.engine.decode(this.#encode(state, step), 0));
    const [guard] = this.#text().explainGuards(step[0], parametersOf(step), values).conjuncts;
    const rule = /^Rule\("(\w+)"/.exec(guard?.text ?? '')?.[1] ?? '';
    if (guard === undefined || !Object.hasOwn(rules, rule))
      throw new Error(`expected a disabled ${step[0]} to violate a named rule`);
    return {
      rule: rule as RuleName,
      conjunct: withRelativePath({ text: rule, file: guard.span.file, line: guard.span.line }),
    };
  }

  #reclaim(): void {
    const heap = heapOf(this.engine) as EngineHeap;
    this.#memos += 1;
    if (heap.bytes + this.#memos * bytesPerMemo < maxBytes) return;
    this.engine = heap.createEngine();
    this.#states.clear();
    this.#memos = 0;
  }

  #encode(state: SlotState, step: Step): Int32Array {
    const { words } = state.engine === this.engine ? state : this.load(this.save(state));
    const [action, , ballot, value, isRequested, promises, changes, members] = step;
    const floor = [...(this.#initial[1] as readonly TlaValue[])];
    const promisedAll = [...(this.#initial[2] as readonly TlaValue[])];
    for (const [acceptor, highest, hasPromised] of promises) {
      floor[acceptor - 1] = highest;
      if (hasPromised) promisedAll[acceptor - 1] = set([ballot]);
    }
    const requested = set(isRequested ? [value] : []);
    const configured = set(changes.map(([node, start, acceptors]) => [node, start, set(acceptors)]));
    this.engine.encode([
      0,
      floor,
      promisedAll,
      requested,
      configured,
      [set(members)],
      action,
      parametersOf(step),
    ]);
    return this.engine.successor.with(0, words[0] as number);
  }

  #successor(): SlotState {
    const { engine } = this;
    const create = (): SlotState => ({ engine, words: engine.successor.slice(), successors: new Map() });
    return this.#states.getOrInsertComputed(engine.successor[0] as number, create);
  }
}

const stepActions = [...Object.keys(signatures), 'DecideInOneLog', 'Report'];

/** Differs for different steps. It has one character for each number, which is much faster than JSON. */
export function stepKey(step: Step): string {
  const codes: number[] = [];
  return appendCodes(step, codes) ? String.fromCharCode(...codes) : JSON.stringify(step);
}

/** Returns false if the parts are too many or too large. A list starts with its length. */
function appendCodes(parts: readonly unknown[], codes: number[]): boolean {
  codes.push(parts.length);
  for (const part of parts) {
    if (typeof part === 'string') codes.push(stepActions.indexOf(part));
    else if (Array.isArray(part)) {
      if (!appendCodes(part, codes)) return false;
    } else if (Math.abs(part as number) < 2 ** 15) codes.push(Number(part));
    else return false;
  }
  return codes.length < 1000;
}

function parametersOf(step: Step): readonly TlaValue[] {
  const [action, node, ballot, value, , , , , decided = [], reported = []] = step;
  if (action === 'DecideInOneLog') return [node, 1, value, set(decided)];
  if (action === 'Report') return [node, 1, ballot, set(reported), set(decided)];
  const values = { node, slot: 1, ballot, value, acceptors: set([value].flat()) };
  return signatures[action].map((name) => values[name]);
}
