// Drives the learner's acceptor through a model of Paxos, as `synod drive` does. The adapter plays the network and the leaders.
import { driveBehaviours, generateBehaviours, type NativeAdapter } from '@synod/conformance';
import { modulesModel, type TraceReport } from '@synod/conformance/browser';
import { counted } from '@synod/tla';
import { paxosFiles } from '../chapters/models.js';
import { filesOf } from '../content.js';
import { type ModelSource, Rejection } from '../exercise.js';
import { load } from '../model.js';
import { canonical, type Message, toTraceValue } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';

/** a1 alone is a quorum, so that a2 also receives proposals for ballots that it never promised. */
const source: ModelSource = {
  root: 'Deliveries',
  files: { ...paxosFiles, ...filesOf('models/Deliveries.tla') },
  cfg: `CONSTANTS Value = {v1, v2} Acceptor = {a1, a2} Quorum = {{a1}} Ballot = {0, 1} None = None
INIT Init
NEXT Delivery
CHECK_DEADLOCK FALSE`,
};

type AcceptorState = { readonly maxBal: number; readonly maxVBal: number; readonly maxVal: string | null };

interface Effect {
  readonly type: unknown;
  readonly message: Message;
  readonly record: unknown;
}

/** @throws Rejection unless `step` returns a state and well-formed effects */
export function callStep(
  program: Program,
  state: unknown,
  message: Message,
): { readonly state: unknown; readonly effects: readonly Effect[] } {
  const result = program.call('step', frozen(state), frozen(message));
  const { state: next, effects } = Object(result) as {
    state?: unknown;
    effects?: readonly (Effect | undefined)[];
  };
  const isEffect = (effect: Effect | undefined): boolean =>
    effect?.type === 'persist' || (effect?.type === 'send' && 'type' in Object(effect.message));
  if (typeof next !== 'object' || next === null || !Array.isArray(effects) || !effects.every(isEffect))
    throw new Rejection(
      `step must return { state, effects }, with effects as in types.ts, but it returned ${show(result)}.`,
    );
  return { state: next, effects: effects as readonly Effect[] };
}

/** Two acceptors and a network that keeps every message. */
class Cluster {
  /** The last delivery, for the report. */
  lastDelivery = '';
  readonly #program: Program;
  readonly #restarts: boolean;
  readonly #nodes = new Map<string, { state: unknown; readonly disk: unknown[] }>();
  readonly #network = new Map<string, Message>();

  constructor(program: Program, restarts: boolean) {
    this.#program = program;
    this.#restarts = restarts;
    for (const id of ['a1', 'a2']) this.#nodes.set(id, { state: this.#start(id, []), disk: [] });
  }

  /** Returns whether the step changed anything. */
  step(
    action: string,
    { a, b, v }: { readonly a?: string; readonly b: number; readonly v?: string },
  ): boolean {
    const message = v === undefined ? { type: '1a', bal: b } : { type: '2a', bal: b, val: v };
    const node = this.#nodes.get(a ?? '');
    if (action.startsWith('Phase') || node === undefined) {
      if (v !== undefined && !this.#mayPropose(b, v)) return false;
      this.#network.set(canonical(message), message);
      return true;
    }
    if (!this.#network.has(canonical(message))) return false;
    const [before, sent] = [node.state, this.#network.size];
    const { state, effects } = callStep(this.#program, before, message);
    const firstSend = effects.findIndex(({ type }) => type === 'send');
    // The crash comes at the worst moment: just after the reply has left.
    for (const effect of this.#restarts && firstSend >= 0 ? effects.slice(0, firstSend + 1) : effects)
      if (effect.type === 'send') this.#network.set(canonical(effect.message), effect.message);
      else node.disk.push(this.#program.guard('Storing the record', () => structuredClone(effect.record)));
    node.state = this.#restarts ? this.#start(a ?? '', node.disk) : state;
    this.lastDelivery = [
      `${a} in state ${show(before)}`,
      `received ${show(message)}`,
      `returned state ${show(state)}`,
      `and effects ${show(effects)}`,
      ...(this.#restarts
        ? [
            `crashed after its reply, with these records on disk: ${show(node.disk)}`,
            `recovered as ${show(node.state)}`,
          ]
        : []),
    ].join('\n  ');
    return (
      this.#network.size > sent ||
      variables.some((name) => (before as AcceptorState)[name] !== (node.state as AcceptorState)[name])
    );
  }

  observe(): object {
    const valuesOf = (name: keyof AcceptorState): Map<string, unknown> =>
      new Map(Array.from(this.#nodes, ([id, { state }]) => [id, (state as AcceptorState)[name] ?? 'None']));
    return {
      ...Object.fromEntries(variables.map((name) => [name, valuesOf(name)])),
      msgs: new Set(Array.from(this.#network.values(), toTraceValue)),
    };
  }

  #start(id: string, disk: readonly unknown[]): unknown {
    if (!this.#restarts) return { id, maxBal: -1, maxVBal: -1, maxVal: null };
    this.#program.restart();
    const state = this.#program.call('recover', id, structuredClone(disk));
    if (typeof state !== 'object' || state === null)
      throw new Rejection(
        `recover must return a state, but for the records ${show(disk)} it returned ${show(state)}.`,
      );
    return state;
  }

  /** The guard of Phase2a, for the only quorum. */
  #mayPropose(ballot: number, value: string): boolean {
    const messages = [...this.#network.values()].filter(({ bal }) => bal === ballot);
    return (
      !messages.some(({ type }) => type === '2a') &&
      messages.some(
        ({ type, acc, mbal, mval }) => type === '1b' && acc === 'a1' && (mbal === -1 || mval === value),
      )
    );
  }
}

const variables = ['maxBal', 'maxVBal', 'maxVal'] as const;

const headlines = {
  refused: 'Your acceptor ignored a message that Paxos lets it answer.',
  'not-allowed': 'Your acceptor acted on a message that Paxos requires it to ignore.',
  observation: "Your acceptor's state or reply is not the one that Paxos specifies.",
  changed: 'Your acceptor changed its state on a message that Paxos requires it to ignore.',
  threw: 'Your acceptor returned a value that Paxos cannot have.',
};

/** With `restarts`, the acceptor crashes and recovers after every message. */
export function drivenAcceptor({ restarts }: { readonly restarts: boolean }): ProgramGrader {
  return async (program) => {
    const { modules, root, config } = await load(source);
    const model = modulesModel(modules, root, config);
    let cluster = new Cluster(program, restarts);
    let rejection: unknown;
    const adapter = {
      reset: () => void (cluster = new Cluster(program, restarts)),
      observe: () => cluster.observe(),
      step(action: string, parameters: Parameters<Cluster['step']>[1]): boolean {
        try {
          return cluster.step(action, parameters);
        } catch (error) {
          rejection ??= error;
          throw error;
        }
      },
    };
    const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
    const report = await driveBehaviours(model, adapter as unknown as NativeAdapter, behaviours);
    const { failure, verdict, steps, refusals } = report;
    if (verdict === 'conforms')
      return `Your acceptor took ${counted(steps, 'step')} as Paxos specifies, and ${counted(refusals, 'disabled step')} had no effect.`;
    if (rejection instanceof Rejection) throw rejection;
    const { kind = 'threw', labels = [] } = failure ?? {};
    // Shrinking may have ended on another run, so repeat the reported one.
    adapter.reset();
    for (const label of labels) cluster.step(label, parametersOf(label));
    throw new Rejection(
      [
        headlines[kind],
        `Run: ${labels.join(', ') || 'no steps'}`,
        `In the last step, ${cluster.lastDelivery}`,
        ...(kind === 'observation' ? differencesOf(failure?.report) : []),
      ].join('\n'),
      { counterexample: { source, path: ['', ...labels] } },
    );
  };
}

function parametersOf(label: string): Parameters<Cluster['step']>[1] {
  const [a, v] = [/\ba\d/.exec(label)?.[0], /\bv\d/.exec(label)?.[0]];
  return { b: Number(/\b\d\b/.exec(label)?.[0]), ...(a && { a }), ...(v && { v }) };
}

function differencesOf(report: TraceReport | undefined): readonly string[] {
  const { differences = [] } = report?.divergence?.prefixes[0]?.next[0]?.nearest ?? {};
  return differences.map(
    ({ path, specification }) => `In Paxos, ${path} is then ${specification ?? 'undefined'}.`,
  );
}
