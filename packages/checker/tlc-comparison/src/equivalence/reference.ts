// The model that a program is compared with: its state graph, its own checks, and the events to send.
import { type Engine, lower, withSearchEngine } from '@synod/compiler';
import { compileLowered, withEventLabels } from '@synod/compiler/internal';
import type { Label, StateGraph } from '@synod/spec';
import {
  eventLabelsOfNext,
  growthOf,
  type NativeEvent,
  type NextLabels,
  nativeEvents,
  type OpenedEngine,
  type OpenedModule,
  stateLimitError,
  stepGraphOf,
  ValueLayout,
} from '@synod/state-space/internal';
import { openModule, openSpecification, pathOf } from '@synod/state-space/node/internal';
import { type Config, InputError } from '@synod/tla';
import { type EvaluatedResult, evaluateChecks } from '../checklist.js';
import { compareWithTlc, type TlcComparison } from '../compare-with-tlc.js';
import { compileWithRefinements } from '../instance-refinement.js';
import { exploreCompiled } from '../sides/compiled.js';
import type { EquivalenceOptions } from './program.js';

export interface Reference {
  readonly spec: OpenedModule & { readonly config: Config };
  readonly engine: Engine;
  readonly compiled: EvaluatedResult;
  readonly graph: StateGraph;
  /** The comparison of `graph` with TLC's export, if one was given. */
  readonly tlc: TlcComparison | undefined;
  /** Every label that Next ranges over, starting with those of `graph` in their order, and the event of each. */
  readonly labels: readonly Label[];
  readonly events: readonly NativeEvent[];
  readonly unenumerated: NextLabels['unenumerated'];
}

/** @throws SynodError if the model cannot be read or explored */
export async function openReference(file: string, options: EquivalenceOptions): Promise<Reference> {
  const { limit = 1_000_000, refines = [] } = options;
  const cfg = options.cfg === undefined ? file.replace(/\.tla$/, '.cfg') : pathOf(options.cfg);
  const opened = await openModule(file, cfg);
  // A program need not be symmetric, so every permutation of a state is compared.
  const spec = { ...opened, config: { ...(opened.config as Config), symmetry: undefined } };
  const { modules, root, config } = spec;
  const { engine, lowered, instances } = compileWithRefinements(
    { modules, root, config, labels: true },
    refines.map((name) => ({ name })),
    (model) => compileLowered(withEventLabels(lower(model.modules, root, model.config)), model),
  );
  const compiled = evaluateChecks({ engine, lowered, spec }, () => {
    if (options.limit === undefined) assertBounded({ engine, lowered, spec, config, file, asked: false });
    return exploreCompiled(engine, { expected: 0, limit, operators: [], domain: () => [], instances });
  });
  const { graph } = compiled;
  if (compiled.expanded < graph.size) throw stateLimitError(file, limit);
  const exported =
    options.graph === undefined
      ? undefined
      : await openSpecification({ graph: options.graph, spec: file, cfg });
  const tlc = exported && compareWithTlc(exported.graph(), withExportLabels(spec, compiled));
  const { labels, unenumerated } = eventLabelsOfNext(spec, graph);
  const formals = new Map(engine.actions.map((action) => [action.name, action.formals]));
  const layout = new ValueLayout();
  const events = nativeEvents(
    labels,
    (action) => formals.get(action) ?? spec.formulas.actions.get(action),
    layout,
  );
  assertUnambiguous(layout);
  return { spec, engine, compiled, graph, tlc, labels, events, unenumerated };
}

/** A growing collection would exhaust memory long before the state limit. */
function assertBounded(opened: OpenedEngine): void {
  const growth = growthOf(opened);
  if (growth?.hasGrowingCollection !== true) return;
  const message = `${opened.file} seems to have infinitely many states, because ${growth.variable} keeps growing. Bound it with a CONSTRAINT, or set "limit" to search anyway.`;
  throw new InputError('limit', message);
}

/** The same graph, labelled as an export is: with helpers in place of the events that call them. */
function withExportLabels(
  { modules, root, config }: Reference['spec'],
  compiled: EvaluatedResult,
): Pick<EvaluatedResult, 'graph' | 'expanded'> {
  const lowered = lower(modules, root, config);
  if (withEventLabels(lowered) === lowered) return compiled;
  return withSearchEngine(
    compileLowered(lowered, { modules, root, config, labels: true }).engine,
    stepGraphOf,
  );
}

/** @throws InputError if two values of the model would be the same JavaScript value */
export function assertUnambiguous({ ambiguous: [name] }: ValueLayout): void {
  if (name === undefined) return;
  const message = `the string "${name}" and the model value ${name} occur in the same place, and both are '${name}' in JavaScript. Rename one of them.`;
  throw new InputError('ambiguous-value', message);
}
