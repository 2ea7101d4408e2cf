// Runs ObservedPaxos.tla on the general validator's state space.

import { join } from 'node:path';
import type { Project } from '@synod/models/internal';
import {
  type Conjunct,
  compiledEngine,
  getOrCreate,
  isStressTest,
  namedValues,
  type OpenedEngine,
  openedModule,
  type Pattern,
  type ResultCache,
  renewalOf,
  specSpace,
  withRelativePath,
} from '@synod/state-space/internal';
import { openModule } from '@synod/state-space/node/internal';
import { interval, key, parseConfig, set, type TlaValue } from '@synod/tla';
import { readText } from '@synod/tla/node';
import { readPattern, type SearchOptions, timeoutError } from '@synod/trace-validation/internal';
import type { PaxosConstants, Quorums } from './constants.js';
import { type Line, signatures } from './lines.js';
import { type RuleName, rules } from './rules.js';

const root = 'ObservedPaxosTrace';

/** The number of steps after which their states are dropped. Most runs are shorter, and never need a second engine. */
const maxSteps = isStressTest ? 2 : 2000;

/** A compiled model keeps every value that it has seen, so it is replaced after this many runs. */
const maxRuns = 5000;

/** A line that the module does not allow. */
export interface Violation {
  readonly line: Line;
  readonly rule: RuleName;
  readonly conjunct: Conjunct;
}

/** Follows one behaviour of the module. */
export interface LineMatcher {
  /** Takes the line's step. If that is disabled, returns false and changes nothing. */
  take(line: Line): boolean;
  /** The first false guard of a line that was not taken. */
  violationOf(line: Line): Violation;
}

interface MatcherSettings {
  readonly constants: PaxosConstants;
  readonly hasRequests: boolean;
  readonly search: SearchOptions;
}

export type CreateMatcher = (settings: MatcherSettings) => LineMatcher;

/** Loads the module. Runs share a compiled model if their constants differ only in names. */
export async function loadObservedPaxos({ specs }: Project, cache?: ResultCache): Promise<CreateMatcher> {
  const [file, cfg] = [join(specs, `${root}.tla`), join(specs, `${root}.cfg`)];
  const { modules } = await openModule(file, undefined, undefined, cache);
  const config = parseConfig(await readText(cfg), cfg);
  const models = new Map<string, OpenedEngine>();
  let runs = 0;
  return (settings) => {
    runs += 1;
    if (runs % maxRuns === 0) models.clear();
    const constants = moduleConstants(settings);
    const compile = (): OpenedEngine =>
      compiledEngine(openedModule(root, modules, { ...config, constants }), file, true);
    return createMatcher(getOrCreate(models, key(constants), compile), settings);
  };
}

function moduleConstants({ constants, hasRequests }: MatcherSettings): { readonly [name: string]: TlaValue } {
  const { acceptors, phase1, phase2, firstBallot, noOps, waived } = constants;
  const listed = ({ sets }: Quorums): TlaValue =>
    set(sets.map((quorum) => set(quorum.map(numbering(acceptors)))));
  return {
    Acceptor: interval(1, acceptors.length),
    Quorum1: listed(phase1),
    Quorum2: listed(phase2),
    Size1: phase1.size,
    Size2: phase2.size,
    FirstBallot: firstBallot?.code ?? [],
    NoOp: set(noOps.map(numbering(noOps))),
    // Correct programs can break VotesIncrease, so a run that does is only listed.
    Waived: set([...waived, 'VotesIncrease', ...(hasRequests ? [] : ['WasRequested'])]),
  };
}

/** Numbers texts from 1, starting with the given ones. */
function numbering(first: readonly string[]): (text: string | undefined) => number {
  const numbers = new Map<string | undefined, number>();
  const numberOf = (text: string | undefined): number => getOrCreate(numbers, text, () => numbers.size + 1);
  for (const text of first) numberOf(text);
  return numberOf;
}

function createMatcher(
  model: OpenedEngine,
  { constants, search: { expired } }: MatcherSettings,
): LineMatcher {
  let space = specSpace(model);
  let renewal = renewalOf(space);
  // Each line determines the next state, so there is nothing to search.
  let state = space.initial[0] as number;
  let matched = 0;
  const renew = (): void => {
    const saved = renewal.save(state);
    space = renewal.renew();
    renewal = renewalOf(space);
    state = renewal.load(saved);
  };
  const numbers = {
    node: numbering(constants.acceptors),
    slot: numbering([]),
    value: numbering(constants.noOps),
  };
  const argumentsOf = (line: Line): readonly (number | readonly number[])[] =>
    signatures[line.action].map((name) => (name === 'ballot' ? line.ballot.code : numbers[name](line[name])));
  return {
    take(line) {
      const { place } = line.event;
      if (expired?.() === true) throw timeoutError(matched, place);
      if (renewal.size() >= maxSteps) renew();
      const parameters = argumentsOf(line).map((json): Pattern => readPattern(json, 'params', place));
      const [step] = space.steps(state, { action: line.action, parameters, after: [] });
      if (step === undefined) return false;
      state = step.to;
      matched += 1;
      return true;
    },
    violationOf(line) {
      const values = namedValues(space.variables, space.values(state));
      const [guard] = model.spec.text?.explainGuards(line.action, argumentsOf(line), values).conjuncts ?? [];
      const rule = /^Rule\("(\w+)"/.exec(guard?.text ?? '')?.[1] ?? '';
      if (guard === undefined || !Object.hasOwn(rules, rule))
        throw new Error(`expected a disabled ${line.action} to violate a named rule`);
      const conjunct = withRelativePath({ text: rule, file: guard.span.file, line: guard.span.line });
      return { line, rule: rule as RuleName, conjunct };
    },
  };
}
