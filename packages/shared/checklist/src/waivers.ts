/**
 * Every reason for which a run may pass without a check, with its default explanation. The comments, in the form
 * "commands: meaning", become docs/reference/waivers.md. That page omits the explanations, so repeat any remedy.
 */
export const waivers = {
  /**
   * `explore`, `validate`, `drive`, `checkTranscription`, `assertSchedules`: An option disabled or limited the check:
   * `--check`, `--until`, `--no-invariants`, `--cover`, `--max-length`, `--no-refusals`, `except`, `idle`. In any
   * command, the waiver also lists a value of the cfg file that `--constant` replaced.
   */
  option: 'disabled by an option',
  /**
   * `validate`, `checkTranscription`: Without `--invariants`, a violated invariant is a warning, and properties are not
   * evaluated. A deadlock does not fail a transcription.
   */
  'not-enforced': 'not enforced without --invariants',
  /** `validate`, `assertSchedules`: A finite trace cannot violate liveness. */
  'finite-trace': 'a finite trace cannot violate liveness',
  /** All but `explore`: The check needs all states of the model, as deadlock does. Run `synod check` on the module. */
  'needs-search': 'requires a search of all states ("synod check FILE.tla")',
  /**
   * `validate`, `coverage`, `drive`: Lines or files were skipped, values were not compared, or timestamps or clocks show
   * that lines are out of order or missing. `validate --strict` makes this inconclusive, except for a torn line of the Paxos kit.
   */
  'not-strict': 'allowed without --strict',
  /**
   * `validate`: OpenTelemetry events whose times are truncated to a millisecond were taken in another order than the
   * file's. Log a sequence number, and name it in `orderBy`.
   */
  'coarse-times':
    'their timestamps do not order them, and the order in the file was not shown to conform. Log a sequence number, and name it in "orderBy"',
  /**
   * `validate --follow`: A file beside the log may continue it, or may be another process's log. For numbered or dated
   * files, set `rotation` in the mapping.
   */
  'unread-files':
    'the followed log may continue there, but these files were not read. For numbered or dated files, set "rotation" in the mapping',
  /**
   * `validate`, `coverage`, `drive`: The model is a state graph or a TypeScript specification, without a TLA+ module and a
   * cfg file. Pass `--spec` and `--cfg`.
   */
  'no-module': 'requires the TLA+ module and its cfg file (--spec, --cfg)',
  /**
   * `validate`, `coverage`, `drive`, `check`: Synod cannot evaluate an `ASSUME`, or does not evaluate a liveness property,
   * that TLC checked when it exported the graph.
   */
  'left-to-tlc': 'only TLC can evaluate this, and it did when it exported the graph',
  /**
   * `coverage`, `drive`, `explore`: A constraint excludes these steps from the model. For `explore`, as in TLC, a property
   * such as `P => []Q` is checked only on fair behaviours that stay within the constraints.
   */
  constraint: 'a constraint excludes them from the model',
  /**
   * `drive`: The test could not reach some transitions, because several have the same label and the program chose
   * others.
   */
  nondeterminism: 'the implementation chose other transitions with the same labels',
  /**
   * `drive`: Some values were not reported, so they were not compared, or transitions could not be told apart. With
   * `--strict`, an unreported value is a violation.
   */
  unobserved: 'the implementation does not report enough of its state',
  /**
   * `assertEquivalent`: Some states were explored in only some of their variants, such as the orders of a Set. Set
   * `variants` to `Infinity`, or to 1 if no step depends on them.
   */
  'state-variants':
    'some states were also reached with another order of a Set, a Map or keys, or with other objects shared. Set "variants" to Infinity to explore them all, or to 1 if no step can depend on that',
  /** `drive`, `assertEquivalent`: The program was not shown to reject a step that no state enables. */
  'no-transition': 'no transition of the model has this action',
  /** All that take `events`: These steps of Next belong to none of the [named events](events-and-values.md#naming-the-events), so the model omits them. */
  'unnamed-steps': 'they belong to none of the named events, so the model omits them',
  /**
   * All that take `events`: A guard reads a parameter that [the event lacks](events-and-values.md#what-is-listed), so a program that
   * ignores the guard would pass.
   */
  'dropped-parameter': 'the event lacks a parameter that the guard reads',
  /**
   * `drive`, `assertEquivalent`, `generate`, `types`: The [range of a parameter](events-and-values.md#what-is-listed)
   * looks like a guard, and only its own values are sent. Widen the range, and add a guard to the action.
   */
  'outside-range': 'no event has them. To test them, widen the range and add a guard to the action',
  /** `drive`, `assertEquivalent`: No state enables the action, or it changes nothing that is compared. */
  'uncompared-action': 'no step of this action was compared',
  /** `drive`, `assertEquivalent`: The option `hiddenVariables` names this variable, or a step depends on a choice that only such a variable records. */
  'hidden-by-option': 'the program does not have this variable',
  /**
   * `validate`, `coverage`, `assertSchedules`, the matchers: The program recorded a value that [JSON cannot
   * hold](events-and-values.md#values), such as `undefined` or a getter of a class, or passed the recorder a field that
   * it does not write. `--deny suspicious` covers such an extra field, and `--deny all` does not.
   */
  'dropped-value': 'it is not plain data, so it was left out and matches anything',
  /** `coverage`: A trace matches too many behaviours to examine them all. */
  'lower-bound': 'not every matching behaviour was examined, so coverage may be underestimated',
  /**
   * `coverage`, `drive`: The model has no complete state graph, so state and transition coverage are undefined, and only a
   * sample of the disabled steps is requested.
   */
  unbounded: 'the model has no complete state graph',
  /**
   * `drive --replay`, `assertSchedules`: The program does not follow the counterexample, but may reach the same violation
   * by other steps.
   */
  'not-reproduced': 'only this counterexample was replayed',
  /** `simulate --replay`: Some moves of the schedule were not enabled, so the saved run was not reproduced. */
  'skipped-moves': 'some moves were not enabled, and were skipped',
  /**
   * `check`, `checkTranscription`: An operator exists only in the TypeScript code, or a refinement could be checked only
   * there.
   */
  'not-in-module': 'not compared, because only the TypeScript code defines it',
  /**
   * `check`: The code of a bundled definition is not shown to be [the same formula](verification.md#comparing-the-formulas)
   * as its TLA+, but no model diverges. Make the two lines agree. `npm run conform` denies this waiver.
   */
  'different-formula': 'the code is not shown to be the same formula as its TLA+',
  /** `check`, `checkTranscription`: A module or a parameterized instance has no transcription. */
  'no-transcription': 'the module has no TypeScript transcription',
  /**
   * `history`: No operation has a known outcome, or none has a result that the model compares, as in a history of writes
   * alone.
   */
  'no-responses': 'no operation has a known outcome',
  /** `history`: Some operations have arguments or results that the model does not read, or lack a result that it needs. */
  'uncompared-results': 'the model does not compare these results',
  /** `history`: Events have fields that Synod does not read, and that could be arguments, results or times. */
  'unused-fields': 'only process, type, f, value, time and the key of an invocation are read',
  /** `history`: The timestamps cannot order the events. */
  'unused-timestamps':
    'it is missing, unreadable or earlier than the last one of its process, so only the order of the lines was used',
  /**
   * `history`: The `step` of a custom model returned null or false where it probably meant to reject. Only undefined rejects a
   * result.
   */
  'null-state': 'that is taken as the next state; to reject a result, return undefined',
  /**
   * `history`: The `step` of a custom model changed its state in place. The search returns to earlier states, so the
   * verdict may be wrong. Return a copy.
   */
  'mutated-state': '"step" changes its state in place, so the verdict may be wrong; return a copy',
  /** `validate`: A member of the store, or a Raft or Paxos library, does not write the records that this check needs. */
  'not-recorded': 'the traces have no records of this class',
  /**
   * `validate`: The traces contain nothing that a check applies to: a store's traces have no case of it, a Raft trace
   * commits nothing or has no read after a write, or a trace of the Paxos kit has no decision.
   */
  'nothing-to-check': 'the traces have no case to check',
  /**
   * `validate`: A run of Paxos or MultiPaxos records no [decision](paxos-step-by-step.md#decisions), or records one with an
   * event that may take a step.
   */
  'no-decisions': 'no event compares a decision with the chosen value',
  /**
   * `validate`: The members' files end at different points, and the events after their longest consistent prefix were
   * checked only in part.
   */
  'after-prefix': 'these events follow the longest consistent prefix of the traces',
  /** `validate`: The listed property of the store cannot be checked from traces. */
  'out-of-reach': 'no trace can show this',
  /**
   * `validate`: A Raft trace does not establish the real-time order of its servers' lines, so a stale read can go
   * unnoticed. Use one file with `"order": "total"`, or fine timestamps with `"order": "interval"`.
   */
  'unordered-reads': 'needs one file with "order": "total", or fine timestamps with "order": "interval"',
  /** `validate`, `assertSchedules`: A `Restart` of the Raft kit has no `lastTerm`, and several queued writes fit its index. */
  'ambiguous-restart': 'the trace does not tell which queued writes survived',
  /** `validate`: The files of a Paxos run have no clocks, so a node that acts before its quorum is complete can go unnoticed. */
  'unordered-nodes': 'without clocks, a step that comes too early is found only if its quorum never follows',
  /** `validate`: The header of a Paxos trace disables a rule by listing it under `Waived`. */
  'waived-rule': 'the trace waives it',
  /**
   * `validate`: A Paxos acceptor promised or voted below its own earlier vote. Some designs allow that; in the others, the
   * acceptor has lost its state.
   */
  'vote-is-no-promise': 'an acceptor does not treat its vote as a promise',
  /**
   * `validate`: A Paxos proposer did not adopt the highest vote of its quorum, but that vote could no longer be chosen.
   * A leader that adopts whole logs does this by design; any other has ignored a vote.
   */
  'safe-by-luck': 'a proposal is safe, but its own quorum does not show that',
  /**
   * `validate`: A Paxos group starts at a slot that another has reached, as after a stop sign. Set the constant `OneLog`
   * to `true` to compare their decisions, or to `false` if they are independent.
   */
  'separate-groups': 'the groups may continue one log, but their decisions were not compared',
  /** `prove`: A conjunct of a theorem is pure liveness. */
  liveness: 'liveness is not proved',
  /** `prove` without a file: A bundled theorem has no proof yet. */
  'open-theorem': 'there is no proof yet; it is only model-checked',
  /** `prove`: The model of the cfg file could not be explored as a cross-check. */
  'no-instance': 'the model of the cfg file could not be explored',
  /**
   * All: An entry of the cfg file has no effect on this command, such as `ALIAS` on `validate`. The waiver also covers
   * a conjunct of the `SPECIFICATION` that is ignored, because only its initial predicate and next-state relation
   * determine the steps.
   */
  'not-applied': 'has no effect here',
  /** `explore`, `drive`, `assertSchedules`: Random walks and schedules are not exhaustive. */
  simulation: 'random walks are not exhaustive',
  /** `explore`: `TLCSet("exit", TRUE)` left states unexplored. */
  exit: 'TLCSet("exit", TRUE) left states unexplored',
  /** `explore`: No behaviour of a trace specification consumes its whole log, and no check in the cfg file requires that; or the log is empty. */
  'unmatched-records': 'no check in the cfg file requires the whole log to match',
  /** `explore`: The model has no states. */
  'no-states': 'the model has no states',
  /** `validate`, `simulate`: `--shard` left these files or seeds to other jobs. */
  'other-shards': 'left to the other shards',
  /**
   * `synod check` with files, `validate`: A module, cfg file or trace is [part of no check](ci-details.md#files-that-are-left-out),
   * or an `expect` comment is in a module. Give it a model, or pass it to `--exclude`.
   */
  'left-out': 'it is part of no check',
  /** All: An option that names something to check, such as `--cfg`, `--spec` or `--map`, was repeated, and the last value wins. `synod check` refuses this. */
  'overridden-option': 'overridden by a later option',
  /** All: The PlusCal translator, which needs Java, was not available. */
  'no-translator': 'the PlusCal algorithm was not compared with its translation',
  /**
   * All: The module's PlusCal translation differs from a fresh one only in fairness or termination, which the translator's
   * options also change.
   */
  'translation-differs':
    "the PlusCal translation differs from the translator's output only as its options can",
  /** All but `prove`: The PlusCal option `termination` asks for a check, but the cfg file lacks `PROPERTY Termination`. */
  'pluscal-option': 'the cfg file does not list the property that this option asks for',
  /** All but `prove`: The cfg file assigns a name that the module lacks, or one whose uses are all inside an `INSTANCE`. */
  'unused-override': 'this entry of the cfg file has no effect',
  /**
   * All: An `ASSUME` of an instantiated module is false after substitution, and no property refines that instance.
   * TLC does not evaluate these. Correct the substitution or the constants.
   */
  'instance-assumption':
    'it is false, but as in TLC it is not enforced. Correct the substitution or the constants',
  /**
   * All: An `ASSUME` of an instantiated module could not be decided, or any `ASSUME` needs to enumerate an infinite
   * set. In `explore`, as in TLC, the second case is an error for the model's own assumptions.
   */
  'unevaluated-assumption': 'it cannot be evaluated',
  /** `prove`: An extended or instantiated module has theorems. They are neither proved nor used. Prove each module. */
  'other-module': 'only the theorems of the given module are proved; run "synod prove" on each module',
  /**
   * `drive --replay`: The result of the replay depends on an action that the program never performed, so its adapter
   * may not know that name.
   */
  'unknown-action': 'the program was never seen to perform it, so its adapter may not know this name',
  /**
   * `explore`: Every temporal property holds in a model that has no fair behaviour. Usually a constraint ends each behaviour
   * while a fair action is still enabled.
   */
  'no-fair-behaviour': 'the model has no fair behaviour',
  /** `explore`, `prove`: The left side of an implication or of `~>` is false in every state, so its right side was never checked. */
  'unreached-premise': 'its premise is never true',
  /**
   * `explore`, `check`, `checkTranscription`, `assertEquivalent`: Every step maps to a stuttering step of the abstract
   * specification, so the refinement says nothing about its actions.
   */
  'no-abstract-step': 'the abstract specification never takes a step',
  /**
   * `explore`, `validate`, `prove`, `checkTranscription`, `assertEquivalent`: A `PROPERTY` or theorem is a state predicate.
   * List it under `INVARIANT`, or write `[]P`.
   */
  'initial-states-only': 'a state predicate is checked only in the initial states; list it under INVARIANT',
  /** `explore`: The check is true by its form, or every violation needs a condition that never occurs. See [Vacuous passes](vacuity.md). */
  'cannot-fail': 'it cannot fail in this model',
  /** `explore`, `prove`: A condition in a check has the same value in every state, so a part of the check has no effect. */
  'constant-condition': 'a condition in it never changes its value',
  /** `explore`: An invariant is true in every state, reachable or not, because it compares a value with itself. */
  'never-false': 'it is true even in mixtures of reachable states',
  /** `explore`, `prove`: An action is enabled in no reachable state, and no constant switches it off. */
  'never-enabled': 'it is never enabled',
  /** `explore`: The module defines an action that nothing uses. */
  'unused-action': 'it is missing from the next-state relation',
  /**
   * `explore --conditions`: A condition of an action [decides nothing](untested-conditions.md) in this model, or could
   * not be judged. Check a larger model, unless the condition is redundant.
   */
  'untested-condition': 'the model is too small to test it, or it is redundant',
  /** `explore`: A theorem claims an invariant that the cfg file omits, and that is false in a reachable state. */
  'false-theorem': 'it is false in a reachable state, but the cfg file does not list it',
  /** `explore`, `validate`: An action property skipped a large `\E` that could not match the step, and so any evaluation error in it. */
  'skipped-evaluation': 'a part of it was skipped, which may hide an evaluation error',
  /** `validate`, `prove`, `assertEquivalent`: The specification takes no step in any of the traces, or can take none. */
  'no-steps': 'the specification takes no step',
  /** `prove`: The guard of an action contradicts itself or the types of the variables, so the proof says nothing about that action. */
  'impossible-action': 'no state satisfies its guard',
  /** `history`: No read could have observed a write, because every write failed or no object is read after it is written. */
  'unobserved-writes': 'no read could have observed a write',
  /**
   * `validate`, `history`: The vector clocks never order the events of two different processes. Or files were checked
   * as separate runs, although they hold several processes each and overlap in time, or have clocks and
   * hold one process each. If they are one run, pass `--together`.
   */
  'unordered-processes': 'the clocks do not order the events of different processes',
  /**
   * `validate`: A run with `"order": "clock"` conforms, but not in the order in which one of its processes received the
   * events. Either the program has a bug, or its processes communicate without a clock.
   */
  'order-dependent': 'the run conforms in only some of the orders that its clocks allow',
  /** `validate`, `history`: Files that hold different processes and overlap in time were checked as separate runs. */
  'separate-files': 'they overlap in time, but were checked as separate runs',
  /**
   * `assertSchedules`: The code read a clock after mocked I/O, which could have taken longer. To reach an expiry, set a
   * timer in the scenario.
   */
  'virtual-time': 'it shows the earliest possible time. To reach an expiry, set a timer in the scenario',
  /**
   * `assertSchedules`: The code called `Math.random` or a random function of `crypto`. If the value matters, mock it with
   * `choose()`.
   */
  'random-values': 'only one was drawn. If it affects the behaviour, mock it with choose()',
  /** `assertSchedules`: An interval or a chain of timers was cut off at `maxRepeats` or `maxTurns`. */
  'timer-bound': 'a repeating timer was cut off',
  /** `assertSchedules`: Two timers could fire in another order if timers were late, and `maxLatenessMs` is not set. */
  'late-timers': 'every timer fired on time',
  /**
   * `assertSchedules`: A task threw an error other than a failed assertion, and the scenario caught it. If it is expected,
   * catch it inside the task.
   */
  'caught-failure': 'it was caught or dropped. If it is expected, catch it inside the task',
  /**
   * `assertSchedules`: An assertion failed, but the code under test or the scenario caught it. In a mock, call
   * `failSchedule()` instead.
   */
  'caught-assertion': 'it was caught. In a mock, call failSchedule() instead',
  /**
   * `assertSchedules`: In the sampled schedules, the listed awaits always resumed in the same turn, or one task awaited
   * another, so no other task could run there. If they stand for I/O, give each its own `pause()` or `perform()`.
   */
  'not-interleaved':
    'no other task could take a turn there. If they stand for I/O, give each call its own pause() or perform()',
  /**
   * `assertSchedules`: The result of `perform` reached its caller before any other step could run. To let replies overtake
   * each other, follow it with `pause("reply")`.
   */
  'ordered-replies':
    'replies never overtake each other, as they can with a connection pool. Follow perform() with pause("reply")',
  /**
   * `assertSchedules`: A module started a repeating timer only once, in a schedule of this search or an earlier one. If
   * the scenario needs it, start it in each schedule.
   */
  'stopped-timer':
    'it ended with the schedule that started it. If the scenario needs it, start it in each schedule',
  /**
   * `assertSchedules`: A scenario without a specification ends before its tasks do, so an assertion at its end runs too
   * early. Await the tasks first.
   */
  'unawaited-tasks': 'the scenario ends before its tasks. Await them before the last assertion',
  /**
   * `assertSchedules`: The tasks ran one after another, or a scenario without a specification has only one schedule. Start
   * callers with `spawn()`, and mock I/O with `pause()`.
   */
  'no-concurrency':
    'the scenario has only one schedule. Start callers with spawn(), and mock I/O with pause()',
  /**
   * `assertSchedules`: One-time initialization ran before the search, `crypto` had to be seeded, or a rerun had the same
   * steps but other microtasks. Create all state in the scenario.
   */
  'retained-state': 'a rerun had other microtasks, so some state outlives a run. Create it in the scenario',
  /**
   * `assertSchedules`: The scenario calls `log`, but there is no specification to compare the steps with. Pass one before
   * the scenario.
   */
  'no-specification': 'there is no specification; pass one before the scenario',
  /** `assertSchedules`: The option `constants` lists no `Acceptor` or `Voters`. If a member never logs, a quorum that is too small can pass. */
  'inferred-members': 'quorums are taken to be majorities of the logged members',
  /** `assertSchedules`: No schedule logged the listed action of the specification. */
  'not-logged': 'not logged in any schedule',
  /** `explore`, `prove`: The test for a vacuous pass was stopped, or needs states that only TLC explored. */
  'vacuity-unknown': 'the pass may be vacuous',
  /** `explore`: The `SYMMETRY` changes a constant that an action or a check uses, so it may hide a violation. */
  'asymmetric-constant': 'the symmetry changes a constant',
  /** `explore`: The `VIEW` hides a variable that a check or a step depends on, so it may hide a violation. */
  'hidden-variable': 'the view hides a variable that is read',
  /** `explore`: An operator such as `RandomElement` or `Guess` gave the search only one of its outcomes. */
  'random-choice': 'only one outcome of a random choice was tried',
  /** `explore --engine tlc`: Synod's own search confirmed only a part of TLC's result. */
  'beyond-cross-check': 'only TLC checked this',
} as const;

export type Waiver = keyof typeof waivers;
