import { availableParallelism } from 'node:os';
import { librariesOf } from '@synod/compiler/internal';
import { type LoadedModel, loadModel } from '@synod/compiler/node/internal';
import { withOptionChecks } from './option-checks.js';
import { type CheckModelOptions, type Host, validateOptions } from './options.js';
import type { Phases, StopCause } from './phases.js';
import type { CheckResult } from './result.js';
import { checkLoadedModel, type LoadedRun } from './run.js';
import { withUnlistedChecks } from './verdict.js';

/**
 * Model-checks a TLA+ specification against its cfg file, with the verdict of `synod check`. It explores all reachable states, and checks
 * assumptions, invariants, deadlock, action properties and refinement, liveness under the specification's fairness, and postconditions.
 *
 * A PlusCal algorithm whose translation is missing or stale is translated in memory, which needs Java and an installed TLC.
 *
 * A violation, a timeout or an abort is a result, not an exception. **Test for `verdict === 'holds'`**: an incomplete check has no
 * violation either, but its verdict is `inconclusive`.
 *
 * The function prints nothing and installs no signal handlers, and its worker threads have exited when the promise settles.
 *
 * @remarks
 * Use this function to check a `.tla` file. `exploreEngine` in `synod/compiler` performs only the state search, and checks neither liveness nor
 * postconditions. `explore` in `synod/spec` enumerates the states of a specification written in TypeScript, and `checkLiveness` in
 * `synod/liveness` checks a property of a state graph that you already have.
 *
 * @example
 * ```ts
 * import { checkModel } from 'synod/explorer';
 *
 * const result = await checkModel('specs/Door.tla', { timeoutMs: 60_000 });
 * if (result.verdict !== 'holds') throw new Error(result.message);
 * ```
 *
 * @param spec - the root module, as a path or a `file:` URL that ends in `.tla`
 * @throws `InputError` (from `synod/tla`) if a file is missing, invalid or unsupported, or an option is unknown or invalid. It has a
 * `code`, and a `place` with the file, line and column where they are known.
 */
export async function checkModel(spec: string | URL, options: CheckModelOptions = {}): Promise<CheckResult> {
  return withUnlistedChecks(await runCheck(spec, options, libraryHost));
}

const libraryHost: Host = { optionName: (option) => option, aroundSearch: (search) => search() };

/** The result of a check, with the model that it loaded. */
export interface CheckRun extends LoadedRun {
  readonly source: LoadedModel;
}

/** The implementation of both `checkModel` and `synod explore`. */
export async function runCheck(
  spec: string | URL,
  options: CheckModelOptions,
  host: Host,
  phases?: Phases,
  onSnapshot?: (snapshot: (cause: StopCause) => Promise<CheckRun>, canSkip: boolean) => Promise<void>,
): Promise<CheckRun> {
  const startTime = performance.now();
  validateOptions(options, host);
  const deadline = options.timeoutMs === undefined ? undefined : startTime + options.timeoutMs;
  const { cfg, signal } = options;
  const source = await loadModel(spec, {
    cfg,
    constant: options.constant,
    libraries: librariesOf(options),
    signal,
    deadline,
    translate: true,
    onDownload: host.onDownload,
  });
  const processors = availableParallelism();
  const run = await checkLoadedModel(
    withOptionChecks({ source, options, host, processors, startTime, deadline }),
    phases,
    onSnapshot &&
      ((snapshot, canSkip) => onSnapshot(async (cause) => ({ ...(await snapshot(cause)), source }), canSkip)),
  );
  return { ...run, source };
}
