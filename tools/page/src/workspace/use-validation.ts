import { encodeText } from '@synod/tla/internal';
import { paxosKitRoot } from '../bundled-files.js';
import { groupFiles } from '../opened-files.js';
import type { ValidatedTrace } from '../types.js';
import { type Task, useTask } from '../worker/use-task.js';
import { hasRootModule, type Library, type Workspace } from './workspace.js';

/**
 * The time limit of the search for missing events that would explain a divergence. The verdict is shown first, because
 * this search can be slow.
 */
const suggestTimeoutMs = 3000;

/** Validates the workspace's trace against its specification, unless a command has already done so. */
export function useValidation({ bundled, entries }: Library, workspace: Workspace): Task<ValidatedTrace> {
  const { source, traces: files, entry = -1 } = workspace;
  const task = useTask<ValidatedTrace>(
    files.length === 0
      ? undefined
      : async (worker, publish) => {
          // This throws the error that names the missing files.
          if (!hasRootModule(source)) bundled.sourceForFiles(files);
          const { traces, mapping } = groupFiles(files);
          const encoded = traces.map(({ name, text }) => ({ name, bytes: encodeText(text) }));
          if (source.root === paxosKitRoot)
            return worker.call('validatePaxosRun', encoded, source, { mapping });
          const result = await worker.call('validate', encoded, source, { mapping });
          if (result.report.divergence === undefined) return result;
          publish(result);
          return withSuggestions(
            result,
            await worker.call('validate', encoded, source, { mapping, suggestTimeoutMs }),
          );
        },
    [source, files],
  );
  const result = entries[entry]?.result;
  return result === undefined ? task : { isRunning: false, result };
}

function keyOf({ report }: ValidatedTrace, index: number): string {
  return JSON.stringify(report.instances?.reports[index]?.key);
}

/** Copies the suggestions from a second validation, which may have timed out before it reached the divergence. */
function withSuggestions(result: ValidatedTrace, suggested: ValidatedTrace | undefined): ValidatedTrace {
  const { report, instances } = result;
  if (instances !== undefined) {
    const sameInstance = (index: number): ValidatedTrace | undefined =>
      suggested?.instances?.find((_, other) => keyOf(suggested, other) === keyOf(result, index));
    return {
      ...result,
      instances: instances.map((instance, i) => withSuggestions(instance, sameInstance(i))),
    };
  }
  if (report.divergence === undefined) return result;
  const { suggestions = [] } = suggested?.report.divergence ?? {};
  return { ...result, report: { ...report, divergence: { ...report.divergence, suggestions } } };
}
