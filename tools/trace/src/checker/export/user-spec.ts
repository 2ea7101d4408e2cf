import { basename, dirname, join } from 'node:path';
import { syntaxWarnings } from '@synod/compiler/internal';
import { openModule } from '@synod/conformance/internal';
import { rejectOptions, thousands } from '@synod/tla/internal';
import { findTlc } from '@synod/tlc';
import { warn } from '../../terminal/display.js';
import { cfgOf } from '../open/specification.js';
import { planUserExport } from './module-plan.js';
import { exportWithProgress } from './plan.js';

/** Options of `synod export --spec`. */
export interface ExportSpecOptions {
  /** The path of the root module. */
  readonly spec: string;
  /** The cfg file. Defaults to the file of the same name next to the module. */
  readonly cfg?: string;
  /** Alias of `cfg`. */
  readonly config?: string;
  readonly out?: string;
  /** Leave TLC's output uncompressed. */
  readonly plain?: boolean;
  /** `--compare` and `--or-manifests` (fall back to checksums if TLC is unavailable) apply to bundled models only. */
  readonly compare?: boolean;
  readonly orManifests?: boolean;
}

/**
 * `synod export --spec FILE.tla --out DIR`: runs TLC on a user's specification and exports its state graph, with
 * each transition labelled by its action and arguments.
 *
 * @param models names of bundled models; must be empty
 * @returns the exit code
 */
export async function exportSpecCommand(
  models: readonly string[],
  options: ExportSpecOptions,
): Promise<number> {
  const { spec, out, plain, compare, orManifests } = options;
  if (models.length > 0) rejectOptions('specify either --spec or a model name, not both');
  if (compare === true || orManifests === true)
    rejectOptions('--compare and --or-manifests apply only to bundled models');
  if (out === undefined) return rejectOptions('--spec requires an output directory: specify it with --out');
  const model = basename(spec, '.tla');
  const cfg = cfgOf(options);
  const opened = await openModule(spec, cfg ?? join(dirname(spec), `${model}.cfg`));
  for (const warning of syntaxWarnings(opened.modules)) warn(warning);
  const { plan, stateDependent } = await planUserExport(opened, dirname(spec), cfg);
  for (const action of stateDependent) {
    const message = `the parameter domains of ${action} depend on the state, so its transitions are exported without parameters`;
    console.error(`synod: warning: ${spec}: ${message}`);
  }
  const tlc = await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  const { counts, tlc: tlcInfo } = await exportWithProgress(plan, out, {
    tlc,
    workers: 1,
    raw: plain === true,
  });
  console.log(`${model}: ${thousands(counts.distinct)} states, exported to ${out} with ${tlcInfo.version}`);
  return 0;
}
