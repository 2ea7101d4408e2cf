// Writes the sampled models in specs/sampled, whose README has the usage. The walks only choose the states: TLC computes
// their steps, and nothing here knows a mutant.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkModel } from '@synod/explorer';
import { MultiPaxos, MultiPaxosLeader, ReplicatedLog } from '@synod/multipaxos';
import { Paxos } from '@synod/paxos';
import { instantiate, type Specification, type Step, type TransitionSystem } from '@synod/spec';
import { labelKey, randomNumbers } from '@synod/spec/internal';
import { at, key, parseValue, type TlaFunction, type TlaSet, type TlaValue } from '@synod/tla';

interface Vote {
  readonly bal: number;
  readonly val: TlaValue;
}

/** The fields that tell a leader's situation, in a message of any of the modules. */
interface Message {
  readonly type: string;
  readonly bal: number;
  readonly mbal?: number;
  readonly mval?: TlaValue;
  readonly votes?: TlaFunction<number, Vote & TlaValue>;
  readonly base?: number;
}

type State = { readonly msgs: Iterable<Message> } & TlaValue;

// The quorums differ in size, so that counting promises cannot replace a quorum.
const quorums = '{{a1, a2}, {a1, a3}, {a1, a4}, {a2, a3, a4}}';
const ballots = [0, 1, 2, 3];
const slots = [1, 2, 3];
const common = {
  Acceptor: '{a1, a2, a3, a4}',
  Quorum: quorums,
  Ballot: `{${ballots.join(', ')}}`,
  None: 'None',
};
const ofLogs = { ...common, Command: '{v1, v2, noop}', Slot: `{${slots.join(', ')}}` };

interface Recipe {
  readonly specification: Specification;
  readonly constants: Readonly<Record<string, string>>;
  readonly size: number;
  /** A random sample can miss a rule. `npm run selfcheck -- mutants` shows that these seeds do not. */
  readonly seed: number;
}

const recipes: readonly Recipe[] = [
  { specification: Paxos, constants: { ...common, Value: '{v1, v2, v3}' }, size: 36, seed: 1 },
  { specification: MultiPaxos, constants: { ...ofLogs, Command: '{v1, v2}' }, size: 12, seed: 1 },
  { specification: MultiPaxosLeader, constants: { ...ofLogs, Noop: 'noop' }, size: 36, seed: 9 },
  { specification: ReplicatedLog, constants: { ...ofLogs, Noop: 'noop' }, size: 36, seed: 1 },
];

const walksPerModel = 400;

type Random = () => number;

const pick = <T>(list: readonly T[], random: Random): T => list[Math.floor(random() * list.length)];

/**
 * Runs the ballots in order, and yields each state with its steps. In each ballot a quorum promises, but many other
 * steps never happen, so that votes stay in a minority and later leaders receive different ones.
 */
function* walk(
  system: TransitionSystem<State>,
  random: Random,
): Iterable<readonly [State, readonly Step<State>[]]> {
  let state = pick([...system.init()], random);
  for (const ballot of ballots) {
    state = pick([...system.perform(state, 'Phase1a', [ballot])], random);
    // A larger quorum is likelier, because it can report more votes.
    const weighted = [...(parseValue(quorums) as TlaSet<TlaSet>)].flatMap((Q) =>
      Array.from({ length: Q.size ** 2 }, () => Q),
    );
    const quorum = pick(weighted, random);
    const lossRates: Readonly<Record<string, number>> = {
      Phase1b: 0.8,
      Phase2a: 0.2,
      Phase2b: 0.3 + random() / 2,
    };
    const lost = new Map<string, boolean>();
    const isLost = ({ action, parameters }: Step<State>): boolean => {
      if (action === 'Phase1b' && quorum.has(parameters[0])) return false;
      const label = labelKey(action, parameters);
      if (!lost.has(label)) lost.set(label, random() < (lossRates[action] ?? 0.5));
      return lost.get(label) === true;
    };
    for (;;) {
      const current = key(state);
      const steps = [...system.next(state)].filter(
        (step) => step.action !== 'Phase1a' && key(step.state) !== current,
      );
      yield [state, steps];
      const possible = steps.filter((step) => !isLost(step));
      if (possible.length === 0) break;
      state = pick(possible, random).state;
    }
  }
}

/** Classifies a state by what the latest leader that can propose has been told. */
function situation(state: State, steps: readonly Step<State>[]): string {
  const proposals = steps
    .filter(({ action }) => action === 'Phase2a')
    .map(({ parameters }) => parameters as number[]);
  if (proposals.length === 0) return 'no proposal';
  const ballot = Math.max(...proposals.map(([b = 0]) => b));
  const promises = [...state.msgs].filter(({ type, bal }) => type === '1b' && bal === ballot);
  const valueCounts = proposals
    .filter(([b]) => b === ballot)
    .map(([, slot = 1]) => {
      const reported = promises.map(({ votes, mbal = -1, mval = '' }) =>
        votes ? at(votes, slot) : { bal: mbal, val: mval },
      );
      return new Set(reported.filter(({ bal }) => bal >= 0).map(({ val }) => val)).size;
    });
  const isCompacted = promises.some(({ base = 0 }) => base > 0);
  return [Math.min(2, Math.max(...valueCounts)), Math.min(3, promises.length), isCompacted].join();
}

/** Takes the situations in turn, so that a rare one counts as much as a common one. */
function draw({ specification, constants, size, seed }: Recipe): readonly string[] {
  const values = Object.entries(constants).map(([name, text]) => [name, parseValue(text)]);
  const system = instantiate(specification, Object.fromEntries(values)) as TransitionSystem<State>;
  const random = randomNumbers(seed);
  const pools = new Map<string, readonly State[]>();
  for (let run = 0; run < walksPerModel; run++) {
    const seen = new Map<string, readonly State[]>();
    for (const [state, steps] of walk(system, random)) {
      const kind = situation(state, steps);
      seen.set(kind, [...(seen.get(kind) ?? []), state]);
    }
    for (const [kind, states] of seen) pools.set(kind, [...(pools.get(kind) ?? []), pick(states, random)]);
  }
  const inTurn = Array.from({ length: size }, (_, index) =>
    [...pools.values()].flatMap((pool) => pool.slice(index, index + 1)),
  );
  return [...new Set(inTurn.flat().map(key))].slice(0, size).toSorted((a, b) => a.length - b.length);
}

const specs = join(import.meta.dirname, '../../../specs');
const list = JSON.parse(readFileSync(join(specs, 'models.json'), 'utf8')) as { models: { name: string }[] };
for (const recipe of recipes) {
  const { name, variables, nextName = 'Next' } = recipe.specification;
  const model = `MC${name}Sampled`;
  const modelValues = [
    ...new Set(
      Object.values(recipe.constants)
        .join()
        .match(/\b[a-z]\w*/g),
    ),
  ];
  const module = [
    `---- MODULE ${model} ----`,
    '\\* Reachable states of a model that is too large to export, and every step from them. Generated: see README.md.',
    `EXTENDS ${name}, TLC`,
    `CONSTANTS ${modelValues.join(', ')}`,
    '',
    '\\* Smallest first, because a report shows the first state that diverges.',
    `States == <<\n  ${draw(recipe).join(',\n  ')}\n>>`,
    '',
    `IsSampled == \\E i \\in DOMAIN States : States[i] = [${variables.map((variable) => `${variable} |-> ${variable}`).join(', ')}]`,
    `SampledInit == \\E i \\in DOMAIN States : ${variables.map((variable) => `${variable} = States[i].${variable}`).join(' /\\ ')}`,
    `SampledNext == IsSampled /\\ ${nextName}`,
    '====',
  ];
  const assignments = [...Object.entries(recipe.constants), ...modelValues.map((value) => [value, value])];
  const cfg = [
    'CONSTANTS',
    ...assignments.map(([constant, value]) => `    ${constant} = ${value}`),
    'INIT SampledInit',
    'NEXT SampledNext',
    'INVARIANTS TypeOK Inv',
    'CHECK_DEADLOCK FALSE',
  ];
  const path = join(specs, 'sampled', model);
  writeFileSync(`${path}.tla`, `${module.join('\n')}\n`);
  writeFileSync(`${path}.cfg`, `${cfg.join('\n')}\n`);
  const { stats } = await checkModel(`${path}.tla`);
  const counts = { distinct: stats.states, generated: stats.generated };
  list.models = list.models.map((entry) => (entry.name === model ? { ...entry, ...counts } : entry));
}
writeFileSync(join(specs, 'models.json'), `${JSON.stringify(list, undefined, 2)}\n`);
