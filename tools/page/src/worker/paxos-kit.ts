import { applyRemarks, type PaxosView } from '@synod/conformance/internal';
import { escapeInvisible } from '@synod/conformance/text/internal';
import { checkRun, observedPaxosLoader, paxosView } from '@synod/validate/internal';
import type { ModelSource, ValidatedTrace } from '../types.js';
import { withModel } from './load.js';
import {
  readTraceFiles,
  type TraceFile,
  toValidatedTrace,
  type ValidationOptions,
} from './validate-trace.js';

/**
 * Validates the files of one run of the Paxos kit, as `synod page` does.
 *
 * @throws InputError if a trace cannot be parsed
 */
export async function validatePaxosRun(
  files: readonly TraceFile[],
  source: ModelSource,
  { mapping }: ValidationOptions = {},
): Promise<ValidatedTrace> {
  const loadModel = await withModel(source, ({ modules, config }) => observedPaxosLoader(modules, config));
  const trace = await readTraceFiles(files, mapping, true);
  let view: PaxosView | undefined;
  const report = checkRun(
    { trace, logs: files.map(({ name }) => [name]) },
    {
      loadModel,
      search: {},
      together: files.length > 1,
      onChecked: (_, run) => void (view = paxosView(run)),
    },
  );
  return escapeInvisible({ ...toValidatedTrace(applyRemarks(report, {}), undefined), ...view });
}
