import { type RemarkOptions, remarkOptionKinds } from '@synod/checklist/internal';
import { type SpecificationOptions, specificationOptionKinds, timeoutKind } from '@synod/compiler/internal';
import type { OptionKinds, OptionRule } from '@synod/options/internal';
import { checkOptions, rejectOptions } from '@synod/tla/internal';

/** The options of `checkModel`. Unknown options are rejected. */
export interface CheckModelOptions extends RemarkOptions, SpecificationOptions {
  /** The cfg file, as a path or a `file:` URL. Default: `NAME.cfg` next to `NAME.tla`. */
  readonly cfg?: string | URL | undefined;
  /** Directories or jar files to search for modules that are not next to the specification. */
  readonly libraries?: readonly (string | URL)[] | undefined;
  /**
   * Set a field to false to skip the cfg file's invariants or properties. Skipping both also skips the deadlock check and
   * postconditions. The verdict is then about the other checks, and `unchecked` lists the skipped ones.
   */
  readonly check?:
    | { readonly invariants?: boolean | undefined; readonly properties?: boolean | undefined }
    | undefined;
  /** Invariants to check besides those of the cfg file. Each is the name of a definition, or a TLA+ expression. */
  readonly invariants?: readonly string[] | undefined;
  /** Replaces the cfg file's `CHECK_DEADLOCK`. With false, the model may stop, and the verdict can still be `holds`. */
  readonly checkDeadlock?: boolean | undefined;
  /** Stops the search when the number of distinct states exceeds this limit. Default: no limit. */
  readonly maxStates?: number | undefined;
  /** The percentage of the machine's memory that the states and their values may fill. Node's heap is a separate limit. Default: 50. */
  readonly memoryPercent?: number | undefined;
  /**
   * Stops the check after this time, even in the middle of an evaluation. Looking for a liveness violation in the states found
   * so far may take a tenth longer (at least a second), and explaining a violation one more second. Default: no limit.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Stops the search. The promise then resolves to an `inconclusive` result; it does not reject. The search yields to the event loop about
   * every 40 ms. Compilation, a single evaluation and the checks that follow the search do not yield, so only `timeoutMs` interrupts them.
   * The states found so far are checked for a liveness violation, for up to three seconds.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * The number of threads, including the calling one; at most 64 are used. The verdict, counts and counterexample do not depend on it.
   * By default, the search starts with one thread, and switches to one per processor if it turns out to be long.
   */
  readonly workers?: number | undefined;
  /**
   * Expands the most recently found state first, in one thread, as TLC does with `StateDeque`. Use it for a trace specification that stops
   * the search once one behaviour matches the whole trace. A counterexample is then not necessarily the shortest, and `stats.depth` is the
   * length of the longest path that the search took. Default: false.
   */
  readonly depthFirst?: boolean | undefined;
  /** False selects the plain, single-threaded evaluator. It is slower, and is useful for cross-checking a result. Default: true. */
  readonly memoize?: boolean | undefined;
  /**
   * Treats states as equal if they differ only by a permutation of model values. `SYMMETRY` in the cfg file does not need this option.
   *
   * A pass is confirmed by a search without the symmetry, within a budget. Beyond that, the specification is assumed to be
   * symmetric, and `message` says so.
   */
  readonly symmetry?: boolean | undefined;
  /**
   * Reports in `violations` every violated invariant and property, and a deadlock, each with its own counterexample. After
   * each one, the search starts again without that check. A failed `Assert` or an evaluation error still ends the run.
   */
  readonly continueAfterViolation?: boolean | undefined;
  /** Reports in `coverage` how many steps each action took. */
  readonly coverage?: boolean | undefined;
  /**
   * Reports in `conditions` each condition of the actions that this model does not test, and lists it under the warning
   * `untested-condition`. It requires a breadth-first search of all states.
   */
  readonly conditions?: boolean | undefined;
  /** Reports in `unfairLoops` which fairness conditions each liveness property depends on. */
  readonly explainFairness?: boolean | undefined;
  /**
   * Also checks that, from every reachable state, some path leads to a state where the definition `name` is TRUE or a non-empty set.
   * That path may not use the actions in `without`, such as crashes.
   */
  readonly alwaysPossible?:
    | { readonly name: string; readonly without?: readonly string[] | undefined }
    | undefined;
  /**
   * Searches for a state where this definition or expression is TRUE or a non-empty set, *instead of* running the cfg file's checks. The verdict is
   * `holds`, with a `witness`, if there is such a state, and `violated` if there is none within the cfg file's constraints, view
   * and symmetry. It is `inconclusive` if the model has no states.
   */
  readonly until?: string | undefined;
  /**
   * Takes random walks instead of exploring all states: by default 1,000 `walks` of `depth` 100, with `seed` 0. A simulation can find
   * violations in a model that is too large to explore. If it finds none, the verdict is `holds`, and `unchecked` lists the checks as `partial`.
   */
  readonly simulate?:
    | {
        /**
         * Takes guided walks on all `workers` for this long, or until there have been `walks` of them, beside an
         * exhaustive search. If that explores every state, its result ends the run.
         */
        readonly durationMs?: number | undefined;
        readonly walks?: number | undefined;
        readonly depth?: number | undefined;
        readonly seed?: number | undefined;
      }
    | undefined;
  /** Called many times per second during the search. If it throws, the search stops and the promise rejects with that error. */
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  /** Receives the output of `Print` and `PrintT`, which is otherwise discarded. */
  readonly onPrint?: ((text: string) => void) | undefined;
}

/** The progress of a running search. */
export interface Progress {
  /** Distinct states found so far. In a simulation, the total length of all walks. */
  readonly states: number;
  /** The BFS level of the states that are being expanded. Absent in a simulation. */
  readonly depth?: number;
  /** States that have been found but not yet expanded. Absent in a simulation. */
  readonly queued?: number;
  /** Walks started so far. Present only in a simulation. */
  readonly walks?: number;
}

/** The options that error messages refer to. */
export type OptionName =
  | 'alwaysPossible'
  | 'check'
  | 'conditions'
  | 'continueAfterViolation'
  | 'depthFirst'
  | 'invariants'
  | 'maxStates'
  | 'memoryPercent'
  | 'simulate'
  | 'simulate.depth'
  | 'simulate.durationMs'
  | 'simulate.walks'
  | 'until'
  | 'workers';

/** Hooks that adapt a check to its caller: the library API or the CLI. */
export interface Host {
  /** The name of an option in messages: `maxStates` or `--limit`. */
  readonly optionName: (option: OptionName) => string;
  /** Wraps the state search. If the wrapper passes `onSigint`, SIGINT interrupts a running evaluation and calls `onSigint`. */
  readonly aroundSearch: <T>(search: (onSigint?: () => void) => Promise<T>) => Promise<T>;
  /** Allows downloading TLC if a PlusCal algorithm must be translated, and receives the status messages. */
  readonly onDownload?: (text: string) => void;
  /** Whether other runs get the same option `allow`, so that only the caller can tell which allowances are unneeded. */
  readonly sharesAllowances?: boolean;
  /** Whether to leave out what the modules ask for: the invariants of theorems, and PlusCal's option `termination`. */
  readonly checksOnlyCfg?: boolean;
}

/** The shared kind `boolean` accepts null, which would silently select the default here. */
const boolean: OptionRule = ['true or false', (value) => typeof value === 'boolean'];

const duration: OptionRule = [
  'a positive, finite number',
  (value) => Number.isFinite(value) && Number(value) > 0,
];

const kinds: OptionKinds<CheckModelOptions> = {
  ...specificationOptionKinds,
  ...remarkOptionKinds,
  check: 'object',
  invariants: 'strings',
  checkDeadlock: boolean,
  maxStates: 'count',
  memoryPercent: [
    'a number from 0 to 100',
    (value) => typeof value === 'number' && value >= 0 && value <= 100,
  ],
  timeoutMs: timeoutKind,
  signal: 'signal',
  workers: 'count',
  depthFirst: boolean,
  memoize: boolean,
  symmetry: boolean,
  coverage: boolean,
  conditions: boolean,
  continueAfterViolation: boolean,
  explainFairness: boolean,
  alwaysPossible: 'object',
  until: 'string',
  simulate: 'object',
  onProgress: 'function',
  onPrint: 'function',
};

/** @throws InputError `unknown-option` for an unknown option, `options` for an invalid value or combination */
export function validateOptions(options: CheckModelOptions, { optionName }: Host): void {
  // JavaScript callers may pass null, which the shared validator accepts.
  if ((options as unknown) === null) rejectOptions('the options must be an object, got null');
  checkOptions(options, kinds, 'checkModel');
  const { check, alwaysPossible, simulate, until, maxStates, workers } = options;
  checkOptions(check, { invariants: boolean, properties: boolean }, 'the option check');
  checkOptions(
    simulate,
    { walks: 'count', depth: 'count', seed: 'count', durationMs: duration },
    'the option simulate',
  );
  checkOptions(alwaysPossible, { name: 'string', without: 'strings' }, 'the option alwaysPossible');
  const [simulation, walks, depth] = [
    optionName('simulate'),
    optionName('simulate.walks'),
    optionName('simulate.depth'),
  ];
  if (alwaysPossible !== undefined) {
    const option = optionName('alwaysPossible');
    if (typeof alwaysPossible.name !== 'string') rejectOptions('alwaysPossible.name is required');
    if (simulate !== undefined)
      rejectOptions(`${option} requires an exhaustive search and cannot be combined with ${simulation}`);
    if (until !== undefined)
      rejectOptions(`${option} cannot be combined with ${optionName('until')}: run them separately`);
  }
  if (simulate !== undefined) {
    if (maxStates !== undefined)
      rejectOptions(
        `${optionName('maxStates')} applies only to an exhaustive search: use ${walks} and ${depth} to limit ${simulation}`,
      );
    if (options.memoryPercent !== undefined)
      rejectOptions(`${simulation} has a fixed memory limit: remove ${optionName('memoryPercent')}`);
    if (workers !== undefined && simulate.durationMs === undefined)
      rejectOptions(
        `${simulation} is single-threaded: remove ${optionName('workers')}, or add ${optionName('simulate.durationMs')}`,
      );
    if (simulate.walks === 0 || simulate.depth === 0)
      rejectOptions(`${walks} and ${depth} must be at least 1`);
  }
  if (options.depthFirst === true) {
    const option = optionName('depthFirst');
    if (simulate !== undefined) rejectOptions(`${option} cannot be combined with ${simulation}`);
    if ((workers ?? 1) > 1) rejectOptions(`${option} is single-threaded: remove ${optionName('workers')}`);
  }
  if (options.continueAfterViolation === true && until !== undefined)
    rejectOptions(`${optionName('continueAfterViolation')} cannot be combined with ${optionName('until')}`);
  if ((options.invariants ?? []).length > 0 && (until !== undefined || check?.invariants === false)) {
    const other = optionName(until === undefined ? 'check' : 'until');
    rejectOptions(`${other} would skip ${optionName('invariants')}: remove one of them`);
  }
  const partial = (['simulate', 'until', 'depthFirst'] as const).find(
    (name) => (options[name] ?? false) !== false,
  );
  if (options.conditions === true && partial !== undefined)
    rejectOptions(
      `${optionName('conditions')} requires a breadth-first search of all states: remove ${optionName(partial)}`,
    );
  if (options.memoryPercent === 0) rejectOptions(`${optionName('memoryPercent')} must be above 0`);
  if (workers === 0) rejectOptions(`${optionName('workers')} must be at least 1.`);
}
