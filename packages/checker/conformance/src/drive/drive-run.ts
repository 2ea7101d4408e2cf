import type { Label } from '@synod/spec';
import type { Json } from '@synod/tla';
import { eventLine, headerLine, stateJson } from '../behaviour/behaviour-trace.js';
import { advance, type Reached, type SpaceBehaviour, wayTo } from '../behaviour/reached.js';
import { shrinkCandidates } from '../behaviour/shrink-candidates.js';
import { isAsObserved } from '../trace/bind.js';
import type { SpaceStep } from '../trace/space.js';
import { differenceText } from './drive-report.js';
import type { Seen } from './observed.js';
import {
  askFor,
  attempt,
  type DriveContext,
  type Failed,
  isPossible,
  observe,
  type Plan,
  type Running,
  type RunOutcome,
  type Stop,
  threw,
} from './running.js';

/**
 * Runs an implementation through a behaviour.
 *
 * @param met the states in which it has been asked for every step that is not allowed; in others it is asked, and they
 *   are added. Nothing: it is asked for none
 * @throws InputError if the adapter does not do what an adapter must
 */
export async function runPlan(
  context: DriveContext,
  { behaviour, last }: Plan,
  met: Set<number> | undefined,
): Promise<RunOutcome> {
  const { space } = context.model;
  const init = stateJson(space, behaviour.start);
  const run: Running = {
    context,
    reached: [{ state: behaviour.start }],
    seen: { json: {}, checks: [], text: () => '' },
    init,
    lines: [],
    steps: 0,
    refusals: 0,
  };
  const stop = await goThrough(run, behaviour, last, met);
  return {
    ...(stop === undefined || stop === 'left' ? {} : { failed: stop }),
    left: stop === 'left',
    steps: run.steps,
    refusals: run.refusals,
    trace: [headerLine(context.model, run.init), ...run.lines],
  };
}

async function goThrough(
  run: Running,
  behaviour: SpaceBehaviour,
  last: Label | undefined,
  met: Set<number> | undefined,
): Promise<Stop> {
  const begun = await begin(run, behaviour.start);
  if (begun !== undefined) return begun;
  for (const step of [...behaviour.steps, undefined]) {
    const stop = (met && (await askForAll(run, met))) ?? (step && (await take(run, step)));
    if (stop !== undefined) return stop;
  }
  const mayAsk = last !== undefined && run.reached.every(({ state }) => !isPossible(run, state, last));
  return mayAsk ? ask(run, last) : undefined;
}

async function begin(run: Running, start: number): Promise<Stop> {
  const { adapter } = run.context;
  const plan: Plan = { behaviour: { start, steps: [] } };
  const thrown = await attempt(() => adapter.reset(run.init));
  if ('error' in thrown) return { kind: 'threw', plan, ...threw('reset', thrown.error) };
  const shown = await observe(run);
  if ('error' in shown) return { kind: 'threw', plan, ...threw('observe after reset', shown.error) };
  run.seen = shown.value;
  if (isAsObserved(run.seen.checks, start)) {
    run.context.observer.matched(run.seen, run.reached);
    return undefined;
  }
  run.init = run.seen.json;
  run.lines.push(JSON.stringify({ state: run.seen.json }));
  const message = `after reset the implementation is not in the initial state: ${differenceText(run.seen.checks, [start])}`;
  return { kind: 'observation', plan, message };
}

/** So many runs are tried before what was found so far is taken for the shortest. */
const mostRuns = 5000;

/** A run that failed. */
export interface FailedRun extends RunOutcome {
  readonly failed: Failed;
}

/** The shortest run found that fails in the same way. */
export interface Shortest {
  readonly run: FailedRun;
  /** A remark about repeating the failure; undefined if it simply happens again. */
  readonly remark?: string;
}

const afterRefusals =
  'It fails only if it was asked for other steps that are not allowed in every state on the way, and refused them.';
const notAgain =
  'It did not fail again when the same steps were run once more: the implementation depends on more than the steps it takes, such as time, chance or what is left after reset.';

/**
 * Runs a failure again, and then shorter behaviours as long as they fail in the same way: in the same manner, at a step of
 * the same action.
 *
 * @param shorten whether to look for a shorter one at all
 */
export async function shortestRun(
  context: DriveContext,
  found: FailedRun,
  shorten: boolean,
): Promise<Shortest> {
  const { kind, label, plan } = found.failed;
  const again = async (tried: Plan, asks: boolean): Promise<FailedRun | undefined> => {
    const { behaviour } = tried;
    const run = await runPlan(context, asks ? { behaviour } : tried, asks ? new Set() : undefined);
    const { failed } = run;
    const isSame = failed?.kind === kind && failed.label?.action === label?.action;
    return isSame ? { ...run, failed } : undefined;
  };
  const plain = await again(plan, false);
  const asking = plain === undefined ? await again(plan, true) : undefined;
  const first = plain ?? asking;
  if (first === undefined) return { run: found, remark: notAgain };
  const run = shorten ? await shortest(context, first, (tried) => again(tried, plain === undefined)) : first;
  return { run, ...(plain === undefined ? { remark: afterRefusals } : {}) };
}

/** Goes on from the first shorter run that fails until there is none. */
async function shortest(
  { model }: DriveContext,
  first: FailedRun,
  again: (tried: Plan) => Promise<FailedRun | undefined>,
): Promise<FailedRun> {
  let best = first;
  let runs = 0;
  for (let shorter: FailedRun | undefined = first; shorter !== undefined; ) {
    shorter = undefined;
    const { behaviour, last } = best.failed.plan;
    for (const candidate of shrinkCandidates(model.space, behaviour)) {
      if (++runs > mostRuns) return best;
      shorter = await again({ behaviour: candidate, ...(last === undefined ? {} : { last }) });
      if (shorter === undefined) continue;
      best = shorter;
      break;
    }
  }
  return best;
}

/** Asks for every step that is not allowed here, if it is known where the implementation is and it was not there before. */
async function askForAll(run: Running, met: Set<number>): Promise<Stop> {
  const [here] = run.reached;
  if (here === undefined || run.reached.length > 1 || met.has(here.state)) return undefined;
  met.add(here.state);
  for (const label of run.context.labels) {
    if (isPossible(run, here.state, label)) continue;
    const stop = await ask(run, label);
    if (stop !== undefined) return stop;
  }
  return undefined;
}

/** Asks for a step that is not allowed. */
async function ask(run: Running, label: Label): Promise<Stop> {
  const { space } = run.context.model;
  const failed = { label, plan: { behaviour: wayTo(run.reached[0] as Reached), last: label } };
  const answer = await askFor(run, label, undefined);
  if ('error' in answer) {
    return { kind: 'threw', ...failed, ...threw(`${label.key}, which is not possible`, answer.error) };
  }
  const shown = await observe(run);
  if (answer.value !== false) {
    run.lines.push(eventLine(space, label, 'error' in shown ? undefined : shown.value.json));
    const message = `the implementation takes ${label.key}, which the specification does not allow here`;
    return { kind: 'not-allowed', ...failed, message };
  }
  const what = `${label.key}, which it refused`;
  if ('error' in shown) return { kind: 'threw', ...failed, ...threw(`observe after ${what}`, shown.error) };
  const { seen } = run;
  if (shown.value !== seen && shown.value.text() !== seen.text()) {
    run.lines.push(JSON.stringify({ state: shown.value.json }));
    const message = `the implementation refuses ${label.key}, as it must, but its state has changed: ${changeText(seen, shown.value)}`;
    return { kind: 'changed', ...failed, message };
  }
  run.refusals += 1;
  return undefined;
}

function changeText(before: Seen, after: Seen): string {
  const names = [...new Set([...Object.keys(before.json), ...Object.keys(after.json)])];
  const changed = names.filter((name) => text(before.json[name]) !== text(after.json[name]));
  return changed
    .map((name) => `${name} was ${text(before.json[name])} and is ${text(after.json[name])}`)
    .join('; ');
}

function text(value: Json | undefined): string {
  return value === undefined ? 'nothing' : JSON.stringify(value);
}

/** Takes a step of the specification. */
async function take(run: Running, planned: SpaceStep): Promise<Stop> {
  const { context, reached } = run;
  const { space } = context.model;
  const { label } = planned;
  const possible = advance(reached, (state) => context.stepsOf(state, label));
  const meant = possible.find(({ state }) => state === planned.to) ?? possible[0];
  if (meant === undefined) return 'left';
  const failed = { label, plan: { behaviour: wayTo(meant) } };
  const answer = await askFor(run, label, stateJson(space, meant.state));
  if ('error' in answer) {
    run.lines.push(eventLine(space, label, undefined));
    return { kind: 'threw', ...failed, ...threw(label.key, answer.error) };
  }
  if (answer.value === false) {
    // It may be in one of the states where it must refuse.
    if (reached.some(({ state }) => !isPossible(run, state, label))) return 'left';
    run.lines.push(eventLine(space, label, undefined));
    return {
      kind: 'refused',
      ...failed,
      message: `the implementation refuses ${label.key}, which the specification allows here`,
    };
  }
  const shown = await observe(run);
  run.lines.push(eventLine(space, label, 'error' in shown ? undefined : shown.value.json));
  if ('error' in shown)
    return { kind: 'threw', ...failed, ...threw(`observe after ${label.key}`, shown.error) };
  run.seen = shown.value;
  run.reached = possible.filter(({ state }) => isAsObserved(run.seen.checks, state));
  if (run.reached.length === 0) {
    const states = possible.map(({ state }) => state);
    const message = `after ${label.key}, the implementation shows a state that the specification does not have: ${differenceText(run.seen.checks, states)}`;
    return { kind: 'observation', ...failed, message };
  }
  context.observer.matched(run.seen, run.reached);
  run.steps += 1;
  const [from, to] = [reached[0], run.reached[0]];
  if (reached.length === 1 && run.reached.length === 1 && from !== undefined && to?.before !== undefined) {
    context.onStep?.(from.state, to.before.step);
  }
  return undefined;
}
