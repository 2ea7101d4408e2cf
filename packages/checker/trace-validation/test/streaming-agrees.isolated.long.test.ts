import { type Model, onDemandOf } from '@synod/state-space/internal';
import { expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';
import type { TraceReport } from '../src/report/report.js';
import { reportInMemory } from '../src/run/check-trace.js';
import { canStream } from '../src/run/plan.js';
import { type ReportOptions, reportRun } from '../src/run/report-run.js';
import { RunValidator } from '../src/stream/run-validator.js';
import { maxKeptEvents } from '../src/stream/sizes.js';
import type { Trace } from '../src/trace.js';
import { type Draft, linesOfDraft } from './oracle/draft.js';
import { randomRun, randomSpecification } from './oracle/generated-runs.js';
import { type TraceLines, textOf } from './oracle/lines.js';
import { mutateTrace } from './oracle/mutate.js';
import { chance, randomSubset } from './oracle/random.js';
import { randomTrace } from './oracle/random-trace.js';
import { sampleSpec } from './oracle/sampled-spec.js';
import { modelOfText, traceOfLines } from './text-model.js';

// Modules read the variable when they load. A file that resets modules gets a process of its own.
vi.hoisted(() => {
  vi.stubEnv('SYNOD_TEST_STRESS', '1');
  vi.resetModules();
});

const text = String.raw`---- MODULE Lock ----
VARIABLES pc, waiting, holder
vars == <<pc, waiting, holder>>
P == {"x", "y", "z"}
Init == pc = [p \in P |-> "idle"] /\ waiting = {} /\ holder = "none"
Go(p, a, b) == pc[p] = a /\ pc' = [pc EXCEPT ![p] = b]
Request(p) == Go(p, "idle", "wait") /\ waiting' = waiting \cup {p} /\ UNCHANGED holder
Acquire(p) == holder = "none" /\ Go(p, "wait", "in") /\ waiting' = waiting \ {p} /\ holder' = p
Release(p) == Go(p, "in", "idle") /\ holder' = (IF holder = p THEN "none" ELSE holder) /\ UNCHANGED waiting
Expire == holder = "z" /\ holder' = "none" /\ UNCHANGED <<pc, waiting>>
Next == Expire \/ \E p \in P : Request(p) \/ Acquire(p) \/ Release(p)
Inside == {p \in P : pc[p] = "in"}
TypeOK == waiting \subseteq P /\ pc \in [P -> {"idle", "wait", "in"}]
Mutex == \A p, q \in P : pc[p] = "in" /\ pc[q] = "in" => p = q
Calm == waiting # P
Partial == waiting = {"x", "y"} => pc[holder] = "in"
Priority == [][holder' = "y" /\ holder # "y" => "x" \notin waiting]_vars
Holds == [](pc["z"] = "in" => holder = "z")
Yields == [](holder = "y" => [](holder # "x"))
====`;

const modelWith = (checks: string): Promise<Model> =>
  modelOfText(text, `INIT Init NEXT Next INVARIANT TypeOK ${checks}`);

const allChecks = 'INVARIANT Calm Mutex Partial PROPERTY Priority Holds CONSTRAINT Calm';
const models = await Promise.all(
  ['', 'INVARIANT Mutex Calm', 'PROPERTY Priority', 'PROPERTY Yields', 'CONSTRAINT Calm', allChecks].map(
    async (checks) => ({ checks, model: await modelWith(checks) }),
  ),
);

const { graph, space } = await modelWith('');
const sampled = sampleSpec({
  graph: graph(),
  formals: new Map(Array.from(space.actions, ([name, { formals = [] }]) => [name, formals])),
  operators: new Map([['Inside', space.operator('Inside') ?? expect.unreachable()]]),
});

/** Logs some events of these actions again, a little later. */
function withRepeats(draft: Draft, actions: readonly string[], rng: Random): Draft {
  const events = [...draft.events];
  for (const event of randomSubset(rng, draft.events, 40)) {
    const { action = '', params = {} } = event.payload;
    if (!actions.includes(action)) continue;
    const copy = { ...event, id: -events.length, payload: { action, params } };
    events.splice(events.indexOf(event) + 1 + rng.below(9), 0, copy);
  }
  return { ...draft, events };
}

/** Adds a last line whose event belongs near the start. */
function withLateLine({ header, events }: TraceLines, rng: Random): TraceLines {
  const time = 10 * rng.below(3);
  const late = { action: rng.pick(['Release', 'Acquire']), process: 'late', seq: 0, start: time, end: time };
  return { header, events: [...events, late] };
}

function generate(order: Draft['order'], rng: Random): TraceLines {
  const repeatable = chance(rng, 30) ? randomSubset(rng, [...space.actions.keys()], 50) : [];
  const legal = withRepeats(randomTrace(sampled, rng, { order, steps: 30 }), repeatable, rng);
  const draft = chance(rng, 40) ? mutateTrace(legal, sampled, rng) : legal;
  const header = { ...draft.header, repeatable };
  const lines = linesOfDraft({ ...draft, header });
  return draft.order === 'interval' && chance(rng, 30) ? withLateLine(lines, rng) : lines;
}

/** The parts of a report that do not depend on how many events were kept. */
function answerOf(report: TraceReport): object {
  const { verdict, reason, events, matched, divergence, invariants, warnings } = report;
  // Beside a problem, a check counts as undecided if it failed on any step that the search happened to generate.
  const unchecked =
    invariants === undefined
      ? report.unchecked?.filter(({ waiver }) => waiver !== 'order-dependent')
      : undefined;
  // An inconclusive check may cite any of its failures.
  const vague = new Set(
    (invariants ?? []).filter(({ status }) => status === 'unknown').map(({ message }) => message),
  );
  return {
    verdict,
    events,
    matched,
    first: divergence?.first,
    // An explanation follows one of the matching behaviours, as far back as events are kept.
    invariants: invariants?.map(({ explanation, ...problem }) =>
      problem.status === 'unknown'
        ? problem.status
        : { ...problem, hasExplanation: explanation !== undefined },
    ),
    messages: [reason ?? '', ...warnings].filter((message) => !vague.has(message)),
    unchecked,
  };
}

function wholeAnswer(trace: Trace, model: Model, options: ReportOptions): object {
  const { report } = reportRun(trace, model, ['run'], options);
  for (const { explanation } of report.invariants ?? []) expect(explanation?.unexplained).toBeUndefined();
  return answerOf(report);
}

/** Passes the events in batches of random length. */
function follow(trace: Trace, model: Model, options: ReportOptions, rng: Random): TraceReport {
  const validator = new RunValidator({ log: trace, model, files: ['run'], options, isFollowed: true });
  const events = [...trace.events];
  while (events.length > 0 && !validator.isOver) {
    validator.push(events.splice(0, 1 + rng.below(7)));
    if (chance(rng, 20)) validator.review();
  }
  return validator.finish().report;
}

it('streams even short traces', () => {
  expect(maxKeptEvents).toBeLessThan(5);
  expect(models.every(({ model }) => canStream(model))).toBe(true);
});

interface TestCase {
  readonly order: Draft['order'];
  readonly runs: number;
  readonly isFollowed?: true;
  /** With 0, hidden steps are searched best-first. */
  readonly patience?: number;
}

it.each<TestCase>([
  { order: 'total', runs: 200 },
  { order: 'total', runs: 100, patience: 0 },
  { order: 'total', runs: 100, isFollowed: true },
  { order: 'clock', runs: 60 },
  { order: 'clock', runs: 30, isFollowed: true },
  { order: 'interval', runs: 100 },
])(
  'a streamed run gets the answer of the whole trace: %o',
  ({ order, runs: count, isFollowed, ...search }) => {
    const verdicts = new Set<string>();
    for (let run = 0; run < runs(count); run++) {
      const rng = random(count, run);
      const lines = generate(order, rng);
      const trace = traceOfLines(lines.header, lines.events);
      const { checks, model } = rng.pick(models);
      const options = { ...search, invariants: chance(rng, 80) };
      const report = isFollowed
        ? follow(trace, model, options, rng)
        : reportInMemory(trace, { model, files: ['run'], options });
      const endsEarly = isFollowed && report.verdict !== 'conforms';
      const read = endsEarly ? traceOfLines(lines.header, lines.events.slice(0, report.events)) : trace;
      expect(
        answerOf(report),
        `run ${run}, ${checks}, ${JSON.stringify(options)}:\n${textOf(lines)}`,
      ).toEqual(wholeAnswer(read, model, options));
      verdicts.add(report.verdict);
    }
    expect(verdicts.size).toBe(3);
  },
);

it('a streamed and reduced search ends where a search of every order does', async () => {
  const endOf = ({ matched, divergence, invariants = [] }: TraceReport) => ({
    matched,
    first: divergence?.first,
    cuts: divergence?.prefixes.map(({ cut }) => cut),
    violated: invariants
      .filter(({ status }) => status === 'violated')
      .map(({ message }) => message)
      .toSorted(),
  });
  for (let seed = 0; seed < runs(25); seed++) {
    const rng = random(104, seed);
    const specification = randomSpecification(rng);
    const model = await modelOfText(specification.text, specification.config);
    for (let run = 0; run < 6; run++) {
      const { header, events } = randomRun((onDemandOf(model) ?? model).space, rng);
      const trace = traceOfLines(header, events);
      const files = rng.pick([['run'], ['run', 'silent']]);
      const options = { patience: rng.pick([100, 400]) };
      const { report } = reportRun(trace, model, files, { ...options, patience: 1e6 });
      const context = [seed, ...Object.values(specification), JSON.stringify([header, ...events])].join('\n');
      expect(endOf(reportInMemory(trace, { model, files, options })), context).toEqual(endOf(report));
    }
  }
});

it('rejects a last line that matches only where its interval forbids it', async () => {
  const actions = ['Request', 'Acquire', 'Release'];
  const events = Array.from({ length: 20 }, (_, seq) => ({
    action: actions[seq % 3],
    params: ['x'],
    process: 'a',
    seq,
    start: seq,
    end: seq,
  }));
  const late = { action: 'Release', params: ['x'], process: 'b', seq: 0, start: 0, end: 1 };
  const trace = traceOfLines({ trace: 1, spec: 'Lock', order: 'interval' }, [...events, late]);
  expect(reportInMemory(trace, { model: await modelWith(''), files: ['run'], options: {} }).verdict).toBe(
    'diverges',
  );
});

it('agrees on an action property that only some choices of hidden steps violate', async () => {
  const model = await modelWith(allChecks);
  const trace = traceOfLines({ trace: 1, spec: 'Lock', hidden: ['Request', 'Expire'] }, [
    { action: 'Acquire', params: { p: 'y' } },
    { action: 'Release', params: { p: 'y' } },
    { action: 'Acquire', params: { p: 'x' } },
    { action: 'Release', params: { p: 'x' }, state: { pc: { z: 'wait', y: 'wait' } } },
    { action: 'Acquire', params: { p: 'z' } },
  ]);
  const options = {};
  expect(answerOf(reportInMemory(trace, { model, files: ['run'], options }))).toEqual(
    wholeAnswer(trace, model, options),
  );
});
