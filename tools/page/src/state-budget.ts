// Bounds the bytes that states take in a page. A long run of large states would take hundreds of megabytes.
import { isViolation, violatingStep } from './describe/trace.js';
import type { ReportContent, SpecificationViewState, StateText, ValidatedTrace } from './types.js';

const maxStateBytes = 8_000_000;

/** What a run may still spend. The state at a failure is kept even if it costs more. */
interface Budget {
  bytes: number;
}

/** The size in the page, which escapes `<`. */
const bytesOf = (state: StateText): number =>
  new TextEncoder().encode(JSON.stringify(state).replaceAll('<', '\\u003c')).length;

function spend(budget: Budget, state: StateText, isRequired: boolean): boolean {
  const bytes = bytesOf(state);
  const fits = isRequired || bytes <= budget.bytes;
  if (fits) budget.bytes -= bytes;
  return fits;
}

/**
 * Gives a trace as many states as fit: those of the failing step, then of its causes, then of the nearest steps.
 *
 * @param states formats the state after each step, by its index. The start has index -1.
 */
export function withStates(
  trace: ValidatedTrace,
  states: ReadonlyMap<number, () => StateText>,
  budget: Budget = { bytes: maxStateBytes },
): ValidatedTrace {
  const { steps, report } = trace;
  const violating = violatingStep(trace);
  const focus = violating >= 0 && states.has(violating) ? violating : trace.allowed - 1;
  const indices = [...states.keys()].sort((a, b) => Math.abs(a - focus) - Math.abs(b - focus));
  const before = (index: number): number => steps.findLastIndex(({ isHidden }, i) => i < index && !isHidden);
  const causes = indices.flatMap((index) => (steps[index]?.isCause ? [index, before(index)] : []));
  const kept = new Map<number, StateText>();
  for (const index of new Set([...indices.slice(0, 2), ...causes, ...indices])) {
    const state = states.get(index)?.();
    if (state === undefined) continue;
    if (!spend(budget, state, kept.size === 0 && isViolation(report))) break;
    kept.set(index, state);
  }
  // The page shows the start if it has the state after the first step.
  const start = states.get(-1);
  if (start && kept.has(steps.findIndex(({ isHidden }) => !isHidden))) kept.getOrInsertComputed(-1, start);
  const omittedStates = (trace.omittedStates ?? 0) + states.size - kept.size;
  return {
    ...trace,
    // Without a start, the page takes the trace to have no states.
    start: kept.get(-1) ?? (kept.size > 0 ? {} : undefined),
    steps: steps.map((step, index) => {
      const { state: _, marks: __, ...bare } = step;
      const state = kept.get(index);
      return state === undefined ? bare : { ...step, state };
    }),
    ...(omittedStates > 0 && { omittedStates }),
  };
}

/** Keeps the end of a checked behaviour, and all of its loop. */
function lastStates(model: SpecificationViewState, budget: Budget): SpecificationViewState {
  const { path, states = [], violation } = model;
  const { loop } = violation ?? {};
  const firstRequired = loop?.start ?? states.length - 1;
  const omitted = 1 + states.findLastIndex((state, index) => !spend(budget, state, index >= firstRequired));
  if (omitted === 0) return model;
  return {
    ...model,
    path: path.slice(omitted),
    states: states.slice(omitted),
    omittedStates: omitted,
    ...(violation && loop && { violation: { ...violation, loop: { ...loop, start: loop.start - omitted } } }),
  };
}

/** Shares the budget among the runs of a report. Failures come first, and a run passes on what it does not need. */
export function withinBudget(content: ReportContent): ReportContent {
  const { judged, models, specification } = content;
  const traces = (judged ?? []).flatMap((trace) => trace.instances ?? trace);
  const checked = [...(models ?? []), specification].flatMap((model) => (model?.verdict ? model : []));
  const runs = [...traces, ...checked].map((run) => {
    const isTrace = 'report' in run;
    const states = isTrace ? [run.start, ...run.steps.map(({ state }) => state)] : (run.states ?? []);
    const bytes = states.reduce((sum, state) => sum + (state ? bytesOf(state) : 0), 0);
    return { run, states, bytes, fails: !isTrace || isViolation(run.report) };
  });
  runs.sort((a, b) => a.bytes - b.bytes);
  const trimmed = new Map<unknown, unknown>();
  let left = maxStateBytes;
  for (const group of [runs.filter(({ fails }) => fails), runs.filter(({ fails }) => !fails)]) {
    for (const [index, { run, states, bytes }] of group.entries()) {
      const share = Math.max(0, left) / (group.length - index);
      const budget = { bytes: share };
      if (bytes <= share) budget.bytes -= bytes;
      else if ('report' in run) {
        const known = states.flatMap((state, i) =>
          state && Object.keys(state).length > 0 ? [[i - 1, () => state] as const] : [],
        );
        trimmed.set(run, withStates(run, new Map(known), budget));
      } else trimmed.set(run, lastStates(run, budget));
      left -= share - budget.bytes;
    }
  }
  const fitted = <Run>(run: Run): Run => (trimmed.get(run) ?? run) as Run;
  const fittedTrace = (trace: ValidatedTrace): ValidatedTrace =>
    trace.instances ? { ...trace, instances: trace.instances.map(fitted) } : fitted(trace);
  return {
    ...content,
    ...(judged && { judged: judged.map(fittedTrace) }),
    ...(models && { models: models.map(fitted) }),
    ...(specification && { specification: fitted(specification) }),
  };
}
