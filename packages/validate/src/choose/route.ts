// The one place that decides which module and which engine a trace gets.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { remarkOn } from '@synod/checklist/internal';
import { chooseModels, type ModelEntry, noSpecificationError } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import type { Trace, TraceReport } from '@synod/trace-validation/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';
import { asInputError } from '../run/run-stream.js';
import type { OwnModel } from './find-models.js';
import { givenOptions, logPolicy, observedPolicy, paxosPolicy } from './option-policies.js';
import { edited, findOwnModule } from './own-module.js';
import { currentModelName } from './renamed-model.js';

/** The engines that have one specification built in, and need no bounded model. */
export type Monitor = 'paxos-kit' | 'raft-kit' | 'log';

export type Route =
  | { readonly type: Monitor }
  /** The module or graph that the options name. */
  | { readonly type: 'given' }
  /** A model of the user's, found by the name in the header. If it cannot be loaded, that is the verdict. */
  | { readonly type: 'own'; readonly model: OwnModel }
  /** Raft.tla or a transcription, with the constants of the trace. */
  | { readonly type: 'unbounded'; readonly module: string }
  | {
      readonly type: 'bundled';
      readonly entry: ModelEntry;
      readonly engine: 'graph' | 'model' | 'spec' | 'tlc';
      readonly hasGraph: boolean;
    }
  /** A bundled model that takes the run's constants, if one fits its events. */
  | { readonly type: 'fitted'; readonly model: string | undefined; readonly otherwise: Route }
  | { readonly type: 'none'; readonly error: InputError };

export interface Routing {
  readonly route: Route;
  /** Whether the user's module takes the place of any bundled one. */
  readonly isOwn: boolean;
}

/**
 * @param trace its events matter only for the old name of a renamed model
 * @param allowsMonitor false if the run's other files have already ruled one out
 */
export async function chooseRoute(
  trace: Pick<Trace, 'header' | 'events'>,
  context: ValidationContext,
  allowsMonitor = true,
): Promise<Routing> {
  const { options } = context;
  if ((options.graph ?? options.spec) !== undefined) return { route: { type: 'given' }, isOwn: false };
  const { own, wins } = options.model === undefined ? await findOwnModule(trace.header, context) : {};
  if (own !== undefined && wins === true) return { route: ownRoute(own), isOwn: true };
  const monitor = allowsMonitor ? monitorFor(trace.header, options) : undefined;
  if (monitor !== undefined) return { route: { type: monitor }, isOwn: false };
  const ownOr = (refusal: InputError): Route => {
    const { spec = '' } = trace.header;
    if (!/^\w+$/.test(spec) || options.ballots !== undefined) return ownRoute(refusal);
    const message = `${refusal.message}. There is no ${spec}.tla beside it, or in a --library`;
    return ownRoute(own ?? new InputError(refusal.code, message, refusal.place));
  };
  const route = await bundledRoute(trace, context, ownOr).catch((error: unknown) =>
    ownRoute(asInputError(error)),
  );
  return { route, isOwn: false };
}

function ownRoute(model: OwnModel | InputError): Route {
  return model instanceof InputError ? { type: 'none', error: model } : { type: 'own', model };
}

function monitorFor({ spec, model, order }: Trace['header'], options: Settings): Monitor | undefined {
  const candidates = [
    ['paxos-kit', paxosPolicy, spec === 'ObservedPaxos'],
    ['raft-kit', observedPolicy, spec === 'ObservedRaft' || spec === 'ObservedLog'],
    ['log', logPolicy, spec === 'ReplicatedLog' && order !== 'interval'],
  ] as const;
  const [monitor, policy] = candidates.find(([, , fits]) => fits && model === undefined) ?? [];
  return policy && givenOptions(policy, 'decline', options).length === 0 ? monitor : undefined;
}

/** @param ownOr the route of a trace that no bundled module can validate */
async function bundledRoute(
  trace: Pick<Trace, 'header' | 'events'>,
  { options, host }: ValidationContext,
  ownOr: (refusal: InputError) => Route,
): Promise<Route> {
  const { engine, constant, ballots } = options;
  const { spec = '', constants, place } = trace.header;
  if (constant !== undefined)
    return ownOr(new InputError('options', '--constant needs your own module: name it with --spec'));
  const project = await host.openProject();
  // This loads every TypeScript specification, which a user's module does not need.
  const { isTranscribed, transcribedModules } = await import('@synod/models/internal');
  const name = currentModelName(options.model ?? trace.header.model, trace);
  const fitted = (otherwise: Route): Route =>
    engine === 'graph' || engine === 'tlc' ? { type: 'fitted', model: name, otherwise } : otherwise;
  if (name === undefined) {
    if (spec === 'Raft' && engine !== 'graph' && engine !== 'tlc') return { type: 'unbounded', module: spec };
    const error = noSpecificationError('given for this trace', place.file);
    if (!transcribedModules.includes(spec)) return fitted(ownOr(error));
    // A name alone, such as Consensus, may be that of the user's own module.
    if (engine === 'model' || (engine === undefined && constants.size > 0))
      return { type: 'unbounded', module: spec };
    const message = `${error.message}. For the bundled specification without bounds, add "constants" to the header or mapping, or use --engine model`;
    return fitted(ownOr(new InputError(error.code, message, error.place)));
  }
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  if (engine === 'model' && entry.module === 'Raft') return { type: 'unbounded', module: 'Raft' };
  const hasGraph = existsSync(join(project.traces, name, 'manifest.json'));
  // A transcribed model without an exported graph is too large to check exhaustively. It only supplies default constants.
  const isBounded = ballots === undefined && (hasGraph || !isTranscribed(entry));
  const usual = isBounded ? 'spec' : 'model';
  return fitted({
    type: 'bundled',
    entry,
    hasGraph,
    engine: engine === undefined || engine === 'window' ? usual : engine,
  });
}

/** Lists the user's edited module if the run got its verdict from the bundled one. Each file's directory may have one. */
export async function withPassedOverModule(
  report: TraceReport,
  header: Trace['header'] | undefined,
  context: ValidationContext,
): Promise<TraceReport> {
  const { spec, graph, model } = context.options;
  // Only a model of the user's has its cfg file in the report.
  if ((spec ?? graph ?? model ?? report.cfg) !== undefined || report.verdict === 'could not tell')
    return report;
  const headers = report.files.map((file) => ({ spec: report.spec, ...header, place: { file } }));
  for (const one of [...(header ? [header] : []), ...headers]) {
    const found = await findOwnModule(one, context);
    const { own, wins } = found;
    const { passedOver } =
      wins === true && own !== undefined && !(own instanceof InputError)
        ? edited(own.named, 'the header or mapping of the run is in another directory')
        : found;
    if (passedOver === undefined) continue;
    const check = remarkOn({ kind: 'cfg', name: passedOver.file }, 'left-out', passedOver.reason);
    return { ...report, unchecked: [...(report.unchecked ?? []), check] };
  }
  return report;
}
