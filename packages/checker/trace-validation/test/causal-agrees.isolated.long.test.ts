import { isDeepStrictEqual } from 'node:util';
import { onDemandOf } from '@synod/state-space/internal';
import { expect, it, vi } from 'vitest';
import { random, runs } from '../../tla/fuzz/random.js';
import type { TraceReport } from '../src/report/report.js';
import { reportInMemory } from '../src/run/check-trace.js';
import { reportRun } from '../src/run/report-run.js';
import { validateTrace } from '../src/run/validate-trace.js';
import type { TraceEvent } from '../src/trace.js';
import { randomRun, randomSpecification } from './oracle/generated-runs.js';
import { chance } from './oracle/random.js';
import { modelOfText, traceOfLines } from './text-model.js';

// Short runs then take the paths of long ones, unless `onJudged` keeps them whole.
vi.hoisted(() => {
  vi.stubEnv('SYNOD_TEST_STRESS', '1');
  vi.resetModules();
});

type Events = readonly TraceEvent[];

const timeOf = ({ clock }: TraceEvent, process = '') => clock?.get(process) ?? 0;
const hasHeard = (event: TraceEvent, of: TraceEvent) => timeOf(event, of.process) >= timeOf(of, of.process);

function* everyOrder(events: Events): Generator<Events> {
  if (events.length === 0) yield [];
  for (const first of events) {
    const rest = events.filter((event) => event !== first);
    if (rest.some((other) => hasHeard(first, other))) continue;
    for (const order of everyOrder(rest)) yield [first, ...order];
  }
}

/** The passes by their definition, for lines in an order that the clocks allow. */
function passesOf(events: Events): readonly Events[] {
  const sum = ({ clock }: TraceEvent) => [...(clock?.values() ?? [])].reduce((a, b) => a + b);
  const own = [...new Set(events.map(({ process }) => process))].map((observer) => {
    const rank = (event: TraceEvent) =>
      events.filter((next) => next.process === observer && !hasHeard(next, event)).length;
    return events.toSorted(
      (a, b) => rank(a) - rank(b) || sum(a) - sum(b) || String(a.process).localeCompare(String(b.process)),
    );
  });
  return [...own, events];
}

const violated = (reports: readonly TraceReport[]) =>
  new Set(
    reports.flatMap(({ invariants = [] }) =>
      invariants.flatMap(({ status, names }) => (status === 'violated' ? names : [])),
    ),
  );

it('gives the verdict of the plain passes, and a search of every order confirms each violation', async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < runs(30, 15); seed++) {
    const rng = random(120, seed);
    const specification = randomSpecification(rng);
    const model = await modelOfText(specification.text, specification.config);
    const { space } = onDemandOf(model) ?? model;
    for (let run = 0; run < 8; run++) {
      const { header, events } = randomRun(space, rng);
      if (!events.every((event) => 'clock' in event)) continue;
      const trace = traceOfLines({ ...header, order: 'causal' }, events);
      if (trace.events.some((event, i) => trace.events.slice(i + 1).some((later) => hasHeard(event, later))))
        continue;
      const options = {
        invariants: chance(rng, 70) || undefined,
        onJudged: chance(rng, 30) ? () => {} : undefined,
      };
      const context = [
        seed,
        ...Object.values(specification),
        JSON.stringify([options, header, ...events]),
      ].join('\n');
      const inOrder = (order: Events) =>
        reportRun(
          { header: { ...trace.header, order: 'total' }, events: order, warnings: [] },
          model,
          ['run'],
          options,
          { explains: false },
        ).report;
      const passes = passesOf(trace.events).map(inOrder);
      const report = reportInMemory(trace, { model, files: ['run'], options });
      const verdicts = new Set<string>(passes.map(({ verdict }) => verdict));
      expect(report.verdict, context).toBe(
        ['diverges', 'could not tell', 'conforms'].find((verdict) => verdicts.has(verdict)),
      );
      seen.add(report.verdict);
      const { first, causal } = report.divergence ?? {};
      const rejected = trace.events[first?.index ?? -1];
      const fails = (order: Events) => {
        const { verdict, matched } = inOrder(order);
        return verdict === 'diverges' && (rejected === undefined || order[matched] === rejected);
      };
      const unheard = (causal?.unheard ?? []).map(({ index }) => trace.events[index]);
      const allMatch = passes.every(({ matched }) => matched === events.length);
      const claims = {
        confirmed: report.verdict !== 'diverges' || [...everyOrder(trace.events)].some(fails),
        sameWarnings:
          report.verdict !== 'conforms' || isDeepStrictEqual(violated([report]), violated(passes)),
        sameSteps:
          verdicts.has('could not tell') || validateTrace(trace, space).outcome.conforms === allMatch,
        concurrent: unheard.every(
          (event) => event && rejected && !hasHeard(event, rejected) && !hasHeard(rejected, event),
        ),
      };
      expect(
        Object.entries(claims).filter(([, holds]) => !holds),
        context,
      ).toEqual([]);
      if (unheard.length > 0) seen.add('unheard');
      const clock = traceOfLines(header, events);
      const searched = reportInMemory(clock, { model, files: ['run'], options });
      expect(searched.verdict, context).toBe(reportRun(clock, model, ['run'], options).report.verdict);
      if (
        searched.verdict !== 'conforms' ||
        searched.invariants !== undefined ||
        verdicts.has('could not tell')
      )
        continue;
      const isListed = searched.unchecked?.some(({ waiver }) => waiver === 'order-dependent');
      expect(isListed, context).toBe(report.verdict === 'diverges' || violated(passes).size > 0);
      seen.add(`listed ${isListed}`);
    }
  }
  expect([...seen].toSorted()).toEqual([
    'conforms',
    'could not tell',
    'diverges',
    'listed false',
    'listed true',
    'unheard',
  ]);
});
