// The model that a program is compared with: its state graph, its own checks, and the events to send.

import type { Engine } from '@synod/compiler';
import {
  type ConfigWithEvents,
  compileLowered,
  forEachSuccessor,
  lower,
  withEventLabels,
  withSearchEngine,
} from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import {
  eventLabelsOfNext,
  growthOf,
  interruptible,
  type NativeEvent,
  type NextLabels,
  namedValues,
  nativeEvents,
  type OpenedEngine,
  type OpenedModule,
  type OutsideEvents,
  outsideEvents,
  type StateValues,
  stateLimitError,
  stepGraphOf,
  ValueLayout,
} from '@synod/state-space/internal';
import { type ModelSettings, openModule, openSpecification, pathOf } from '@synod/state-space/node/internal';
import { type Config, InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { type EvaluatedResult, evaluateChecks } from '../checklist.js';
import { compareWithTlc, type TlcComparison } from '../compare-with-tlc.js';
import { compileWithRefinements } from '../instance-refinement.js';
import { exploreCompiled } from '../sides/compiled.js';
import type { EquivalenceOptions } from './program.js';
import { checkHiddenVariables, type VisibleGraph, visibleGraph } from './visible-graph.js';

export interface Reference {
  readonly spec: OpenedModule & { readonly config: ConfigWithEvents };
  readonly engine: Engine;
  readonly compiled: EvaluatedResult;
  /** The graph that the program must have: that of `compiled`, without the hidden variables. */
  readonly graph: VisibleGraph;
  /** The comparison of `compiled` with TLC's export, if one was given. */
  readonly tlc: TlcComparison | undefined;
  /** Every label that Next ranges over, starting with those of `graph` in their order, and the event of each. */
  readonly labels: readonly Label[];
  readonly events: readonly NativeEvent[];
  /** Those that are sent are the last of `labels`. */
  readonly outside: OutsideEvents;
  readonly eventsOf: (labels: readonly Label[]) => readonly NativeEvent[];
  readonly unenumerated: NextLabels['unenumerated'];
}

/** @throws SynodError if the model cannot be read or explored */
export async function openReference(
  file: string,
  settings: ModelSettings,
  options: EquivalenceOptions,
): Promise<Reference> {
  const { libraries, expired } = settings;
  const cfg = settings.cfg === undefined ? file.replace(/\.tla$/i, '.cfg') : pathOf(settings.cfg);
  if (options.graph !== undefined && settings.constant?.length)
    rejectOptions('"constant" cannot change an exported graph: omit one of them');
  const opened = await openModule(
    file,
    cfg,
    libraries,
    undefined,
    expired,
    settings.events,
    settings.constant,
  );
  // A program need not be symmetric, so every permutation of a state is compared.
  const spec = { ...opened, config: { ...(opened.config as Config), symmetry: undefined } };
  const model = interruptible(expired, () => exploreModel(file, spec, settings, options));
  const exported =
    options.graph === undefined
      ? undefined
      : await openSpecification({ graph: options.graph, spec: file, cfg, libraries, expired });
  return interruptible(expired, () => {
    const tlc = exported && compareWithTlc(exported.graph(), withExportLabels(spec, model.compiled));
    const next = eventLabelsOfNext(spec, model.compiled.graph);
    const outside = outsideEvents(next, spec.config, options);
    const labels = [...next.labels, ...outside.sent];
    const formals = new Map(model.engine.actions.map((action) => [action.name, action.formals]));
    const layout = new ValueLayout();
    const eventsOf: Reference['eventsOf'] = (some) =>
      nativeEvents(some, (action) => formals.get(action) ?? spec.formulas.actions.get(action), layout);
    const events = eventsOf(labels);
    assertUnambiguous(layout);
    return { ...model, spec, tlc, labels, events, outside, eventsOf, unenumerated: next.unenumerated };
  });
}

function exploreModel(
  file: string,
  spec: Reference['spec'],
  settings: ModelSettings,
  { refines = [], hiddenVariables: hidden = [], mode }: EquivalenceOptions,
): Pick<Reference, 'engine' | 'compiled' | 'graph'> {
  const { maxStates: limit = 1_000_000 } = settings;
  const { modules, root, config } = spec;
  const { engine, lowered, instances } = compileWithRefinements(
    { modules, root, config, labels: true },
    refines.map((name) => ({ name })),
    (model) =>
      compileLowered(withEventLabels(lower(model.modules, root, model.config), config.events), model),
  );
  checkHiddenVariables(hidden, engine.variables);
  const compiled = evaluateChecks({ engine, lowered, spec }, () => {
    if (settings.maxStates === undefined)
      assertBounded({ engine, lowered, spec, config, file, asked: false });
    return exploreCompiled(engine, { expected: 0, limit, operators: [], domain: () => [], instances });
  });
  if (compiled.expanded < compiled.graph.size) throw stateLimitError(file, limit);
  const graph = visibleGraph(compiled.graph, { hidden, isRefinement: mode === 'refinement', limit });
  return { engine, compiled, graph };
}

/**
 * The steps from a state of the full model that only a constraint keeps out of its graph, with the keys of their labels.
 *
 * @param from undefined for the initial states, whose label is empty
 */
export function excludedSteps(
  { engine, compiled: { graph } }: Reference,
  from: number | undefined,
): readonly { readonly label: string; readonly target: StateValues }[] {
  if (from !== undefined) engine.encode(graph.values(from));
  const words = from === undefined ? undefined : engine.successor.slice(0, engine.width);
  const steps: { label: string; target: StateValues }[] = [];
  forEachSuccessor(engine, words, (label, excludedBy) => {
    if (excludedBy === undefined) return;
    const target = namedValues(graph.variables, engine.decode(engine.successor, 0));
    steps.push({ label: from === undefined ? '' : engine.label(label).key, target });
  });
  return steps;
}

/** A growing collection would exhaust memory long before the state limit. */
function assertBounded(opened: OpenedEngine): void {
  const growth = growthOf(opened);
  if (growth?.hasGrowingCollection !== true) return;
  const message = `${opened.file} seems to have infinitely many states, because ${growth.variable} keeps growing. Bound it with a CONSTRAINT, or set "maxStates" to search anyway.`;
  throw new InputError('limit', message);
}

/** The graph that an export has: with every step, and with helpers in place of the events that call them. */
function withExportLabels(
  { modules, root, config: { events, ...config } }: Reference['spec'],
  compiled: EvaluatedResult,
): Pick<EvaluatedResult, 'graph' | 'expanded'> {
  const lowered = lower(modules, root, config);
  if (events === undefined && withEventLabels(lowered) === lowered) return compiled;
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
