// The one rule for a trace that names a bundled module of which the user has a copy.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getOrCreate, type Model, type TraceHeader } from '@synod/state-space/internal';
import { openModule, openSpecification } from '@synod/state-space/node/internal';
import { formatError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node';
import { referencedModules } from '@synod/tlc';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';
import { asInputError } from '../run/run-stream.js';

type Header = Pick<TraceHeader, 'place'> & Partial<Pick<TraceHeader, 'spec' | 'model'>>;

interface OwnModule {
  readonly file: string;
  readonly model?: Model;
  /** Why the bundled module is used all the same. */
  readonly obstacle?: string;
}

const examined = new WeakMap<Settings, Map<string, Promise<OwnModule | undefined>>>();

/** The user's module of that name: beside a file, or in a library directory. */
export function findNamedModule(
  name: string,
  beside: string,
  { library = [] }: Settings,
): string | undefined {
  return [dirname(beside), ...library]
    .flatMap((dir) => [join(dir, `${name}.tla`), join(dir, `${name}.TLA`)])
    .find(existsSync);
}

export const wins = (own: OwnModule | undefined): boolean => own !== undefined && own.obstacle === undefined;

/** The user's version of the bundled model or specification that a header names, if it differs. */
export async function ownModuleOf(
  header: Header,
  context: ValidationContext,
): Promise<OwnModule | undefined> {
  const { options } = context;
  if ((options.spec ?? options.graph ?? options.model) !== undefined) return undefined;
  const byFile = examined.get(options) ?? new Map<string, Promise<OwnModule | undefined>>();
  examined.set(options, byFile);
  const found: (OwnModule | undefined)[] = [];
  for (const name of [header.model, header.spec]) {
    const file = name && findNamedModule(name, header.place.file ?? '', options);
    if (file) found.push(await getOrCreate(byFile, file, () => examine(name, file, context)));
  }
  return found.find(wins) ?? found.find(Boolean);
}

async function examine(
  name: string,
  file: string,
  context: ValidationContext,
): Promise<OwnModule | undefined> {
  const {
    options,
    host,
    search: { expired },
  } = context;
  const { engine = 'spec', ballots, library, constant } = options;
  const { specs } = await host.openProject();
  const cfg = file.replace(/tla$/i, 'cfg');
  if (!existsSync(join(specs, `${name}.tla`))) return undefined;
  // The kit has no bounded model, so even for an exact copy, a cfg file asks TLC for another check.
  if (engine === 'tlc' && name === 'ObservedPaxos' && existsSync(cfg)) return { file };
  try {
    if (isExactCopy(name, file, specs, options)) return undefined;
    if (ballots !== undefined || (engine !== 'spec' && engine !== 'tlc'))
      return { file, obstacle: '--engine or --ballots selects it' };
    if (!existsSync(cfg)) return { file, obstacle: `there is no ${cfg}` };
    if (engine === 'tlc')
      return await openModule(file, cfg, library, undefined, expired).then(() => ({ file }));
    return { file, model: await openSpecification({ spec: file, library, constant, expired }) };
  } catch (thrown) {
    const error = asInputError(thrown);
    // A timeout, a false ASSUME or a wrong option must not end in a pass against another module.
    if (['limit', 'assumption', 'options'].includes(error.code)) return { file };
    return { file, obstacle: `yours cannot be loaded (${formatError(error)})` };
  }
}

const textOf = (path: string): string => readTextSync(path).replaceAll('\r\n', '\n').trim();

/** Whether a module, and the user's copies of those that it uses, have the bundled text. */
function isExactCopy(root: string, file: string, specs: string, options: Settings): boolean {
  const names = new Set([root]);
  for (const name of names) {
    const bundled = join(specs, `${name}.tla`);
    if (!existsSync(bundled)) continue;
    const text = textOf(bundled);
    if (textOf(findNamedModule(name, file, options) ?? bundled) !== text) return false;
    for (const used of referencedModules(text)) names.add(used);
  }
  return true;
}

/** Lists the user's module if the run got its verdict from the bundled one. */
export async function withPassedOverModule(
  report: TraceReport,
  header: Header | undefined,
  context: ValidationContext,
): Promise<TraceReport> {
  const headers = report.files.map((file) => ({ spec: report.spec, ...header, place: { file } }));
  const found = await Promise.all(
    [...(header ? [header] : []), ...headers].map((one) => ownModuleOf(one, context)),
  );
  const own = found.find(Boolean);
  // TLC's report does not name the file. A run has the header of its mapping, or of any one of its traces.
  const deciding = context.options.map === undefined ? found : found.slice(0, 1);
  const isUsed =
    report.engine === 'tlc'
      ? deciding.every(wins)
      : found.some((one) => one && wins(one) && report.against.startsWith(one.file));
  if (own === undefined || isUsed || report.verdict === 'could not tell') return report;
  const { file, obstacle = 'the header or mapping of the run is in another directory' } = own;
  const reason = `it differs from the bundled module, which was used because ${obstacle}. To use yours, pass its model with --spec`;
  const check = { kind: 'cfg', name: file, status: 'waived', waiver: 'left-out', reason } as const;
  return { ...report, unchecked: [...(report.unchecked ?? []), check] };
}
