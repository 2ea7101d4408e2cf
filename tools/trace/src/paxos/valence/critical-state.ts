import { join } from 'node:path';
import { compileModel } from '@synod/compiler';
import { operatorColumn, stateValues, stepGraphOf } from '@synod/conformance/internal';
import { valenceOf } from '@synod/liveness';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import type { Label } from '@synod/spec';
import { EvaluationError, InputError, key, set, TlaSet } from '@synod/tla';
import { type Algorithm, readAlgorithms } from '../study/study-algorithms.js';
import {
  bitsOfDecisions,
  decisionsIn,
  type FoundValence,
  findValence,
  type Move,
  movesOf,
  wayTo,
} from './find-valence.js';

/** A critical state, and how its next step settles the outcome. */
export interface Settled {
  readonly start: number;
  readonly way: readonly Move[];
  readonly state: number;
  /** The processes whose next steps settle it; none if the steps are nobody's. */
  readonly by: readonly string[];
  /** Steps of theirs with different outcomes. */
  readonly steps: readonly { readonly move: Move; readonly outcome: string | undefined }[];
  /** Without the first of these processes: the answer that the others can still get, and how; undefined if they wait for ever. */
  readonly others:
    | { readonly from: number; readonly way: readonly Move[]; readonly outcome: readonly string[] }
    | undefined;
}

/** Looks at the critical state that is nearest to the start; undefined if there is none. */
export function firstSettled(found: FoundValence): Settled | undefined {
  const { valence, explored } = found;
  const [state] = valence.critical;
  if (state === undefined) return undefined;
  const { graph } = explored;
  const { paths } = valence;
  const way = paths.to(state).map((step): Move => {
    const label = graph.labels[graph.stepLabels[step] as number] as Move['label'];
    return { step, label, to: graph.targets[step] as number };
  });
  const deciding = decidingSteps(found, state);
  const by = [...new Set(deciding.flatMap(({ process }) => process ?? []))];
  const steps = deciding.map(({ move, outcome }) => ({ move, outcome }));
  return { start: paths.start(state), way, state, by, steps, others: withoutProcess(found, state, by[0]) };
}

interface Deciding {
  readonly move: Move;
  readonly process: string | undefined;
  readonly outcome: string | undefined;
}

/** The steps that settle the outcome: those of one process, if its steps alone differ in it; else of all whose steps do. */
function decidingSteps(found: FoundValence, state: number): readonly Deciding[] {
  const { valence, explored, decisions, isCrash, processOf } = found;
  const steps = movesOf(explored.graph, state)
    .filter(({ label }) => !isCrash(label))
    .map((move): Deciding => {
      const [outcome] = decisionsIn(decisions, valence.possible[move.to] as number);
      return { move, process: processOf(move.label), outcome };
    });
  const processes = [...new Set(steps.map(({ process }) => process))];
  const one = processes.find((process) => {
    const outcomes = steps.filter((step) => step.process === process).map(({ outcome }) => outcome);
    return process !== undefined && new Set(outcomes).size > 1;
  });
  const own = one === undefined ? steps : steps.filter(({ process }) => process === one);
  // One step for each outcome is enough to see it.
  const seen = new Set<string>();
  return own.filter(({ process, outcome }) => {
    const id = `${one === undefined ? process : ''} ${outcome}`;
    const isNew = !seen.has(id);
    seen.add(id);
    return isNew;
  });
}

/** The answer that the others get when a process crashes, or takes no step where the specification has no crash of it. */
function withoutProcess(found: FoundValence, state: number, process: string | undefined): Settled['others'] {
  if (process === undefined) return undefined;
  const { explored, isCrash, processOf, made, decisions } = found;
  const { graph } = explored;
  const crash = movesOf(graph, state).find(({ label }) => isCrash(label) && processOf(label) === process);
  const run = wayTo(
    graph,
    [crash?.to ?? state],
    (label) => !isCrash(label) && processOf(label) !== process,
    (at) => made(at) !== 0,
  );
  if (run === undefined) return undefined;
  const { way } = run;
  const end = way.at(-1)?.to ?? state;
  return {
    from: state,
    way: crash === undefined ? way : [crash, ...way],
    outcome: decisionsIn(decisions, made(end)),
  };
}

/** The last ballot of a model, where all critical states wait for it. */
export interface Bound {
  readonly constant: string;
  readonly last: number;
  /** How many of them are critical where there is one more ballot; undefined if that model is too large to look. */
  readonly withOneMore: number | undefined;
}

/** Up to so many states, the model with one more ballot is explored, too. */
const fewStates = 10_000;
const mostStates = 400_000;

/**
 * Whether all critical states are there only because the model ends: each waits for the highest number in some constant. Then the
 * same states are looked at in a model with one number more.
 */
export function boundOf(found: FoundValence): Bound | undefined {
  const { valence, opened, explored } = found;
  const numbers = Object.entries(opened.spec.constants ?? {}).flatMap(([constant, value]) => {
    // Other numbers, such as those of nodes, can go on without being the cause.
    if (!/ballot/i.test(constant)) return [];
    const isNumbers = value instanceof TlaSet && value.elements.every((one) => typeof one === 'number');
    return isNumbers && value.size > 0 ? [{ constant, last: Math.max(...(value.elements as number[])) }] : [];
  });
  const waitsFor = (last: number) => (state: number) =>
    decidingSteps(found, state).every(({ process }) => process === `${last}`);
  const bound = numbers.find(({ last }) => valence.critical.every(waitsFor(last)));
  if (valence.critical.length === 0 || bound === undefined) return undefined;
  if (explored.graph.size > fewStates) return { ...bound, withOneMore: undefined };
  try {
    return { ...bound, withOneMore: criticalWithOneMore(found, bound) };
  } catch (error) {
    // The specification may not allow for another ballot.
    if (error instanceof InputError || error instanceof EvaluationError)
      return { ...bound, withOneMore: undefined };
    throw error;
  }
}

function criticalWithOneMore(
  { opened, explored, valence, decided, isCrash }: FoundValence,
  { constant, last }: Omit<Bound, 'withOneMore'>,
): number | undefined {
  const { spec, config } = opened;
  const value = config.constants[constant];
  if (!(value instanceof TlaSet)) return undefined;
  const constants = { ...config.constants, [constant]: set([...value.elements, last + 1]) };
  const larger = { ...config, constants, invariants: [], properties: [] };
  const { modules, root } = spec;
  const model = compileModel({ modules, root, config: larger, labels: true });
  const { graph, states, expanded } = stepGraphOf(model.engine, { limit: mostStates });
  if (expanded < graph.size) return undefined;
  const { texts, numbers } = operatorColumn(model, states, decided);
  const { decisions, masks } = bitsOfDecisions(decided, texts);
  const there = valenceOf({
    graph,
    decided: (state) => masks[numbers[state] as number] as number,
    decisions: decisions.length,
    isCrash,
  });
  const critical = new Set(there.critical);
  const same = valence.critical.map((state) => graph.find(explored.graph.values(state)));
  return same.some((state) => state < 0) ? undefined : same.filter((state) => critical.has(state)).length;
}

/** For people. */
export function boundText({ constant, last, withOneMore }: Bound, count: number): string {
  const cause = `Each critical state waits for the leader of ${last}, the last ballot in ${constant}.`;
  if (withOneMore === undefined)
    return `${cause} That the model ends there may be the cause: that was not checked.`;
  if (withOneMore === 0)
    return `${cause} That the model ends there is the cause: with one more ballot, none of them is critical.`;
  return `${cause} With one more ballot, ${withOneMore} of ${count} are still critical.`;
}

/** An algorithm that does not wait for the process that another one waits for, and what comes of it. */
export interface Repaired {
  readonly algorithm: Algorithm;
  readonly found: FoundValence;
  readonly start: number;
  /** The steps that it has in common with the first algorithm. */
  readonly common: readonly Move[];
  /** The others get an answer without the process. */
  readonly without: readonly Move[];
  /** Then the process goes on: it was only slow. */
  readonly after: readonly Move[];
}

/**
 * Takes the repaired algorithm through the same steps, leaves out the process that settles the outcome until there is an answer,
 * and then lets it go on.
 *
 * @returns undefined if the study has no repaired algorithm for this model, or it gives one answer only
 */
export async function repairedRun(
  project: Project,
  entry: ModelEntry,
  first: FoundValence,
  settled: Settled,
): Promise<Repaired | undefined> {
  if (entry.folder !== 'study') return undefined;
  const algorithms = await readAlgorithms(project);
  const name = algorithms.find(({ model }) => model === entry.name)?.repaired;
  const algorithm = algorithms.find(({ model }) => model === name);
  const [process] = settled.by;
  if (algorithm === undefined || process === undefined) return undefined;
  const file = join(folderOf(project, entry), `${algorithm.model}.tla`);
  const found = await findValence(file, undefined, {});
  const { graph } = found.explored;
  const wanted = proposed(first, settled.start);
  const start = graph.initial.find((state) => proposed(found, state) === wanted);
  if (start === undefined) return undefined;
  const common: Move[] = [];
  for (const { label } of settled.way) {
    const move = movesOf(graph, common.at(-1)?.to ?? start).find((one) => one.label.key === label.key);
    // Another algorithm may have no such step: then the two have no run in common.
    if (move === undefined) return undefined;
    common.push(move);
  }
  const { isCrash, processOf, made } = found;
  const isLive = (label: Label): boolean => !isCrash(label);
  const from = common.at(-1)?.to ?? start;
  const without = wayTo(
    graph,
    [from],
    (label) => isLive(label) && processOf(label) !== process,
    (state) => made(state) !== 0,
  )?.way;
  const isSecond = (state: number): boolean => (made(state) & (made(state) - 1)) !== 0;
  const after = without && wayTo(graph, [without.at(-1)?.to ?? from], isLive, isSecond)?.way;
  return without && after && { algorithm, found, start, common, without, after };
}

/** The values that clients propose in a state. */
function proposed({ explored }: FoundValence, state: number): string {
  return key(stateValues(explored.graph, state)['proposed'] ?? '');
}
