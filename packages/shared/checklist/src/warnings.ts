/**
 * It looks like a mistake, but correct work often has it. A warning changes a verdict only under the option `deny`. The
 * comments become docs/reference/remarks.md, which omits the reasons, so repeat any remedy.
 */
export const warnings = {
  /** An action is enabled in no reachable state, and no constant switches it off. */
  'never-enabled': 'it is never enabled',
  /** The module defines an action that nothing uses. */
  'unused-action': 'it is missing from the next-state relation',
  /** A condition in a check has the same value in every state, so a part of the check has no effect. */
  'constant-condition': 'a condition in it never changes its value',
  /** The left side of an implication or of `~>` is false in every state, so its right side was never checked. */
  'unreached-premise': 'its premise is never true',
  /** With `--conditions`: a condition of an action [decides nothing](untested-conditions.md) in this model, or could not be judged. */
  'untested-condition': 'the model is too small to test it, or it is redundant',
  /** A module's PlusCal translation differs from a fresh one only in fairness or termination, which the translator's options also change. */
  'translation-differs':
    "the PlusCal translation differs from the translator's output only as its options can",
  /** A [file is left out](ci-details.md#files-that-are-left-out) that need not be an input, or a file beside a followed log may continue it. */
  'unread-files':
    'the followed log may continue there, but these files were not read. For numbered or dated files, set "rotation" in the mapping',
  /** The vector clocks never order the events of two different processes. */
  'unordered-processes': 'the clocks do not order the events of different processes',
  /** `drive`, `assertEquivalent`: no state enables the action, or it changes nothing that is compared. */
  'uncompared-action': 'no step of this action was compared',
  /** An operator exists only in the TypeScript code, or a refinement could be checked only there. */
  'not-in-module': 'not compared, because only the TypeScript code defines it',
  /** The events of a history have fields that Synod does not read, and that could be arguments, results or times. */
  'unused-fields': 'only process, type, f, value, time and the key of an invocation are read',
  /** The timestamps of a history cannot order its events. */
  'unused-timestamps':
    'it is missing, unreadable or earlier than the last one of its process, so only the order of the lines was used',
  /**
   * In the sampled schedules, the listed awaits always resumed in the same turn, or one task awaited another, so no other
   * task could run there. If they stand for I/O, give each its own `pause()` or `perform()`.
   */
  'not-interleaved':
    'no other task could take a turn there. If they stand for I/O, give each call its own pause() or perform()',
  /**
   * The result of `perform` reached its caller before any other step could run. To let replies overtake each other, follow
   * it with `pause("reply")`.
   */
  'ordered-replies':
    'replies never overtake each other, as they can with a connection pool. Follow perform() with pause("reply")',
  /** A module started a repeating timer only once, in a schedule of this search or an earlier one. */
  'stopped-timer':
    'it ended with the schedule that started it. If the scenario needs it, start it in each schedule',
  /**
   * One-time initialization ran before the search for schedules, `crypto` had to be seeded, or a rerun had the same steps
   * but other microtasks. Create all state in the scenario.
   */
  'retained-state': 'a rerun had other microtasks, so some state outlives a run. Create it in the scenario',
  /** No doubt needs this allowance. Remove it, or it will hide the doubt when that arises. */
  'unused-allowance': 'no doubt needs it, so remove it',
} as const;

export type WarningName = keyof typeof warnings;

export const isWarning = (name: string | undefined): name is WarningName =>
  Object.hasOwn(warnings, name ?? '');
