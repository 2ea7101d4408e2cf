// `--engine tlc` for the Paxos kit. The kit's report stands only if TLC, with the plain rules, takes exactly the same lines.

import { InputError } from '@synod/tla';
import {
  type Cut,
  concludeTrace,
  inconclusiveVerdict,
  type PaxosView,
  ProcessLogs,
  passOf,
  type Trace,
  type TraceReport,
} from '@synod/trace-validation/internal';
import type { ValidationContext } from '../../context.js';
import { type CheckedRun, checkRun, type PaxosOptions, type PaxosRun } from '../check-run.js';
import { indexesOf, type Lane } from '../merge.js';
import { paxosView } from '../view.js';
import { runEncoder } from './encode.js';
import { type Replay, replayWithTlc } from './replay.js';

/** One order of the lines, and how far the kit says that it gets. */
interface Order extends Replay {
  readonly expected: Cut;
  /** The events of each lane. */
  readonly events: readonly Trace['events'][];
}

/** The kit's report, before TLC has confirmed it. Only an inconclusive one has no orders. */
export interface Claim {
  readonly report: TraceReport;
  readonly orders: readonly Order[];
  readonly view: PaxosView | undefined;
}

export function claimOf(run: PaxosRun, settings: PaxosOptions, { host }: ValidationContext): Claim {
  let orders: Claim['orders'] = [];
  let view: Claim['view'];
  // An InputError makes the report inconclusive.
  const onChecked = (report: TraceReport, checked: CheckedRun): void => {
    if (report.verdict !== 'could not tell') orders = ordersOf(run.trace, report, checked);
    view = host.onPaxosRun && paxosView(checked);
  };
  const report = checkRun(run, { ...settings, onChecked });
  return { report, orders, view };
}

function ordersOf(
  trace: Trace,
  report: TraceReport,
  { lines, byModule: merged }: CheckedRun,
): readonly Order[] {
  // The kit decides this rule outside the module, so TLC can confirm it only for a pass without reports.
  const skipped = report.verdict === 'conforms' && lines.reports.logged === 0 ? [] : ['VotesIncrease'];
  const logs = new ProcessLogs(report.files).add(trace.header.order === 'causal' ? trace.events : []);
  const encode = runEncoder(trace, skipped, merged.causal ? 1 : logs.processes.length + 1);
  const order = (lanes: readonly Lane[], rejected?: Cut): Order => ({
    text: encode(lanes),
    lines: trace.events.length,
    expected: rejected ?? lanes.map(({ length }) => length),
    events: lanes.map((lane) => indexesOf(lane).flatMap((index) => trace.events[index] ?? [])),
  });
  const indexes = new Map(trace.events.map((event, index) => [event, index]));
  const pass = (process: string | null): Lane => {
    const own = Array.from(passOf(logs.open(), process), (event) => indexes.get(event));
    return { process: undefined, length: own.length, indexAt: (position) => own[position] as number };
  };
  if (merged.violations.length === 0)
    return [order(merged.lanes), ...logs.processes.map((process) => order([pass(process)]))];
  return [
    merged.causal ? order([pass(merged.causal.observer)], [merged.matched]) : order(merged.lanes, merged.cut),
  ];
}

export async function confirmWithTlc(
  claims: readonly Claim[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const started = performance.now();
  const cuts = await replayWithTlc(
    claims.flatMap(({ orders }) => orders),
    context,
  );
  const share = (performance.now() - started) / 1000 / claims.length;
  return claims.map(({ report: claimed, orders, view }) => {
    const problem = orders.map((order) => objection(order, cuts.get(order) ?? [])).find(Boolean);
    const { divergence: _divergence, situations: _situations, ...rest } = claimed;
    const judged = problem ? concludeTrace({ ...rest, ...inconclusiveVerdict(problem) }) : claimed;
    const report = { ...judged, engine: 'tlc', seconds: claimed.seconds + share } as const;
    if (view !== undefined && problem === undefined) context.host.onPaxosRun?.(report, view);
    return report;
  });
}

function objection({ expected, events }: Order, cut: Cut | InputError): InputError | undefined {
  if (cut instanceof InputError) return cut;
  const lane = expected.findIndex((count, i) => count !== cut[i]);
  if (lane < 0) return undefined;
  const byKit = expected[lane] ?? 0;
  const byTlc = cut[lane] ?? 0;
  const message = `TLC and the Paxos kit disagree: only ${byTlc < byKit ? 'the kit' : 'TLC'} accepts this line. One of them has a bug; please report it with this trace.`;
  return new InputError('tlc-failed', message, events[lane]?.[Math.min(byKit, byTlc)]?.place);
}
