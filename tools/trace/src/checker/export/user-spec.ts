import { basename, dirname, join } from 'node:path';
import { openModule } from '@synod/conformance/internal';
import { thousands } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { cfgOf, refuse } from '../open/specification.js';
import { planOfOwn } from './module-plan.js';
import { exported } from './plan.js';

/** The options of `synod export --spec`. */
export interface ExportOwnOptions {
  /** The model's module. */
  readonly spec: string;
  /** Its cfg file; the one of the same name beside it, unless given. */
  readonly cfg?: string;
  /** Another name of `cfg`. */
  readonly config?: string;
  readonly out?: string;
  /** Leaves the files as TLC wrote them, instead of compressing them. */
  readonly plain?: boolean;
  /** These are for the bundled models. */
  readonly check?: boolean;
  readonly orManifests?: boolean;
}

/**
 * `synod export --spec FILE.tla --out FOLDER`: has TLC check a model of any specification and write down its states and
 * steps, each step labelled with its action and parameters.
 *
 * @param models must be none: they are bundled ones
 * @returns the exit code
 */
export async function exportOwnCommand(
  models: readonly string[],
  options: ExportOwnOptions,
): Promise<number> {
  const { spec, out, plain, check, orManifests } = options;
  if (models.length > 0)
    refuse('--spec exports a specification of your own: leave out the name of the model');
  if (check === true || orManifests === true)
    refuse('--compare and --or-manifests are for the bundled models');
  if (out === undefined) return refuse('--spec needs a folder to write to: name it with --out');
  const model = basename(spec, '.tla');
  const cfg = cfgOf(options);
  const opened = await openModule(spec, cfg ?? join(dirname(spec), `${model}.cfg`));
  const { plan, open } = await planOfOwn(opened, dirname(spec), cfg);
  for (const action of open) {
    const message = `what the parameters of ${action} can be depends on the state: its steps are exported without them`;
    console.error(`synod: warning: ${spec}: ${message}`);
  }
  const tlc = await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  const { counts, tlc: used } = await exported(plan, out, { tlc, workers: 1, raw: plain === true });
  console.log(`${model}: ${thousands(counts.distinct)} states, exported to ${out} with ${used.version}`);
  return 0;
}
