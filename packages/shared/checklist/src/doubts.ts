/**
 * There is evidence against the pass, nothing was examined, or a requested check was skipped. A doubt makes the run
 * inconclusive unless the user allows it. The comments become docs/reference/remarks.md.
 */
export const doubts = {
  /** The model has no states. */
  'no-states': 'the model has no states',
  /** The check is true by its form, compares a value with itself, or every violation needs a condition that never occurs. See [Vacuous passes](vacuity.md). */
  'cannot-fail': 'it cannot fail in this model',
  /**
   * Every temporal property holds in a model that has no fair behaviour. Usually a constraint ends each behaviour while
   * a fair action is still enabled.
   */
  'no-fair-behaviour': 'the model has no fair behaviour',
  /** Every step maps to a stuttering step of the abstract specification, so the refinement says nothing about its actions. */
  'no-abstract-step': 'the abstract specification never takes a step',
  /** A `PROPERTY` is a state predicate that is false in a later state. List it under `INVARIANT`, or write `[]P`. */
  'initial-states-only': 'a state predicate is checked only in the initial states; list it under INVARIANT',
  /**
   * The `SYMMETRY` changes a constant that an action or a check uses, and the [search without it](vacuity.md#unsound-reductions)
   * did not finish; or that search timed out. Allowing this skips that search.
   */
  'asymmetric-constant': 'the symmetry changes a constant',
  /**
   * The `VIEW` hides a variable that a check or a step depends on, and the [search without it](vacuity.md#unsound-reductions)
   * did not finish; or that search timed out. Allowing this skips that search.
   */
  'hidden-variable': 'the view hides a variable that is read',
  /** An action or the initial predicate uses an operator such as `RandomElement`, so an exhaustive search saw only one of its outcomes. */
  'random-choice': 'only one outcome of a random choice was tried',
  /**
   * The log of a trace specification is empty, or nothing shows that it is consumed. If a record matches no step, that is
   * a violation, which the same name allows.
   */
  'unmatched-records': 'the log was not matched',
  /** The cfg file assigns a name that the module lacks, or one whose uses are all inside an `INSTANCE`. */
  'unused-override': 'this entry of the cfg file has no effect',
  /** The PlusCal translator, which needs Java, was not available, and no checksum ties the algorithm to its translation. */
  'no-translator': 'the PlusCal algorithm was not compared with its translation',
  /**
   * With `--engine tlc`: the model has something that [this TLC can get wrong](checker-details.md#the-tlc-engine), such as a
   * liveness property, and Synod's own search did not confirm the pass.
   */
  'tlc-defect': 'this TLC can miss a violation here',
  /** The specification takes no step in any of the traces, or none in its model. */
  'no-steps': 'the specification takes no step',
  /** The guard of an action contradicts itself or the types of the variables, so the proof says nothing about that action. */
  'impossible-action': 'no state satisfies its guard',
  /** A log, cfg file or module among the arguments is [part of no check](ci-details.md#files-that-are-left-out). Give it a model, or pass it to `--exclude`. */
  'left-out': 'it is part of no check',
  /** Lines or files were skipped, values were not compared, or timestamps or clocks show that lines are out of order or missing. */
  'skipped-lines': 'a part of the trace was not read',
  /**
   * OpenTelemetry events whose times are truncated to a millisecond were taken in another order than the file's. Log a
   * sequence number, and name it in `orderBy`.
   */
  'coarse-times':
    'their timestamps do not order them, and the order in the file was not shown to conform. Log a sequence number, and name it in "orderBy"',
  /**
   * A run with `"order": "clock"` conforms, but not in the order in which one of its processes received the events.
   * Either the program has a bug, or its processes communicate without a clock. With `"causal"`: the
   * [search for overlaps](trace-validation.md#passes) did not finish.
   */
  'order-dependent': 'the run conforms in only some of the orders that its clocks allow',
  /** No run of the command commits an entry or decides a value. */
  'nothing-to-check': 'the traces have no case to check',
  /**
   * A Raft trace has reads, but does not establish the real-time order of its servers' lines, so a stale read can go
   * unnoticed. Use one file with `"order": "total"`, or fine timestamps with `"order": "interval"`.
   */
  'unordered-reads': 'needs one file with "order": "total", or fine timestamps with "order": "interval"',
  /** A guard reads a parameter that [the event lacks](events-and-values.md#what-is-listed), so a program that ignores the guard would pass. */
  'dropped-parameter': 'the event lacks a parameter that the guard reads',
  /** A program accepts an event outside a [range that acts as a guard](events-and-values.md#ranges-and-choices-that-act-as-guards). That is a violation. If the range is only a type, allow this for the action, and no such event is sent. */
  'outside-range': 'no event outside its ranges was sent',
  /** The code of a definition is not shown to be [the same formula](verification.md#comparing-the-formulas) as its TLA+, but no model diverges. */
  'different-formula': 'the code is not shown to be the same formula as its TLA+',
  /** In no history of the command does an operation have a result that the model compares. */
  'no-responses': 'no operation has a known outcome',
  /** In no history of the command could a read have observed a write. */
  'unobserved-writes': 'no read could have observed a write',
  /** Some operations have arguments or results that the model does not read, or lack a result that it needs. */
  'uncompared-results': 'the model does not compare these results',
  /** The `step` of a custom model returned null or false, and the history fails if that rejects a result. Only undefined does. */
  'null-state': 'that is taken as the next state; to reject a result, return undefined',
  /** An assertion failed, but the code under test or the scenario caught it. That is a violation, unless it is allowed. */
  'caught-assertion': 'it was caught',
  /**
   * A task threw an error other than a failed assertion, and the scenario caught it. If it is expected, catch it inside the
   * task. A `TypeError`, `ReferenceError` or `RangeError` is a violation, unless this is allowed.
   */
  'caught-failure': 'it was caught or dropped. If it is expected, catch it inside the task',
  /** A scenario without a specification can end before a task or its I/O, so an assertion at its end runs too early. */
  'unawaited-tasks': 'the scenario ends before its tasks or their I/O. Await them before the last assertion',
  /** The tasks ran one after another, or a scenario without a specification has only one schedule. */
  'no-concurrency':
    'the scenario has only one schedule. Start callers with spawn(), and mock I/O with pause()',
} as const;

export type DoubtName = keyof typeof doubts;

export const isDoubt = (name: string | undefined): name is DoubtName => Object.hasOwn(doubts, name ?? '');

export type FrontEnd =
  'model' | 'trace' | 'drive' | 'equivalence' | 'proof' | 'history' | 'schedules' | 'files' | 'conform';

/** The doubts that each kind of run can raise. `trace` includes `coverage`, and `equivalence` a user's transcription. */
export const raisedBy: Readonly<Record<FrontEnd, readonly DoubtName[]>> = {
  model: [
    'no-steps',
    'no-states',
    'cannot-fail',
    'no-fair-behaviour',
    'no-abstract-step',
    'initial-states-only',
    'asymmetric-constant',
    'hidden-variable',
    'random-choice',
    'unmatched-records',
    'tlc-defect',
    'unused-override',
    'no-translator',
  ],
  equivalence: [
    'no-abstract-step',
    'initial-states-only',
    'unused-override',
    'no-translator',
    'no-steps',
    'dropped-parameter',
    'outside-range',
  ],
  conform: ['no-abstract-step', 'different-formula'],
  trace: [
    'initial-states-only',
    'unused-override',
    'no-translator',
    'no-steps',
    'skipped-lines',
    'coarse-times',
    'order-dependent',
    'nothing-to-check',
    'unordered-reads',
    'dropped-parameter',
    'left-out',
  ],
  proof: ['initial-states-only', 'no-translator', 'no-steps', 'impossible-action'],
  schedules: [
    'initial-states-only',
    'unused-override',
    'no-translator',
    'nothing-to-check',
    'dropped-parameter',
    'caught-assertion',
    'caught-failure',
    'unawaited-tasks',
    'no-concurrency',
  ],
  drive: ['initial-states-only', 'unused-override', 'no-translator', 'dropped-parameter', 'outside-range'],
  files: ['left-out'],
  history: ['no-responses', 'unobserved-writes', 'uncompared-results', 'null-state'],
};
