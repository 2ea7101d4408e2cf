// The one place that decides what the name in a trace's header means: a model of the user's, or a bundled module.
import { existsSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { folderOf, type Project } from '@synod/models/internal';
import { type Model, type TraceHeader } from '@synod/state-space/internal';
import { openModule, openSpecification } from '@synod/state-space/node/internal';
import { formatError, InputError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node/internal';
import { referencedModules } from '@synod/tlc/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';
import { asInputError } from '../run/run-stream.js';
import { cfgOf, findModels, findNamedModules, type OwnModel } from './find-models.js';

type Header = Pick<TraceHeader, 'place'> & Partial<Pick<TraceHeader, 'spec' | 'model'>>;

interface Decision {
  /** The user's model of that name, or the question to ask if several fit. */
  readonly own?: OwnModel | InputError | undefined;
  /** Whether `own` is used even if Synod has a module of that name. */
  readonly wins?: boolean;
  readonly opened?: Model;
  /** The user's file that a verdict of the bundled module does not cover. */
  readonly passedOver?: { readonly file: string; readonly reason: string } | undefined;
}

/** The modules that an engine loads besides the one in the header. */
const engineModules: ReadonlyMap<string, readonly string[]> = new Map([
  ['ObservedPaxos', ['ObservedPaxosTrace', 'ObservedPaxosReplay']],
]);

type Memo = <T>(key: readonly unknown[], compute: () => T) => T;

const memos = new WeakMap<Settings, Map<string, unknown>>();

/** Every stop on a trace's route gets the same decision, because the runs of one validation share its options. */
export async function chooseModule(
  { model, spec, place }: Header,
  context: ValidationContext,
): Promise<Decision> {
  const { options } = context;
  if ((options.spec ?? options.graph ?? options.model) !== undefined) return {};
  const known = memos.get(options) ?? new Map<string, unknown>();
  memos.set(options, known);
  const once: Memo = <T>(key: readonly unknown[], compute: () => T) =>
    known.getOrInsertComputed(JSON.stringify(key), compute) as T;
  const dir = dirname(place.file ?? '');
  const decision = async (name = '', isModel = false): Promise<Decision> =>
    /^\w+$/.test(name) ? once([name, dir, isModel], () => decide(name, dir, isModel, context, once)) : {};
  const ofModel = await decision(model, true);
  if (ofModel.wins === true) return ofModel;
  const ofSpec = await decision(spec);
  return { ...ofSpec, passedOver: ofModel.passedOver ?? ofSpec.passedOver };
}

async function decide(
  name: string,
  dir: string,
  isModel: boolean,
  context: ValidationContext,
  once: Memo,
): Promise<Decision> {
  const models = findModels(name, dir, context);
  const own = models.length > 1 ? ambiguity(name, models) : models[0];
  // A bundle may lack Synod's own specifications. A trace that needs them then gets that error as its reason.
  const project = await once(['project'], context.host.openProject).catch((error: unknown) => {
    if (asInputError(error).code !== 'no-project') throw error;
  });
  if (project === undefined) return { own, wins: isModel && own !== undefined };
  const textsOf = (roots: readonly string[]) => once(['texts', roots], () => bundledTexts(roots, project));
  if (textsOf([name]).size === 0) return { own, wins: isModel && own !== undefined };
  const { engine = 'spec', ballots } = context.options;
  // The kit has no bounded model, so even for an exact copy, a cfg file asks TLC for another check.
  if (engine === 'tlc' && name === 'ObservedPaxos' && models.some((one) => existsSync(cfgOf(one))))
    return { own, wins: true };
  const dirs = models.map(({ named }) => dirname(named));
  const firstEdited = (roots: readonly string[], near: readonly string[]): string | undefined =>
    [...textsOf(roots)]
      .flatMap(([module, text]) =>
        findNamedModules(module, near, context).filter((file) => differs(file, text)),
      )
      .at(0);
  const file = dirs.map((home) => firstEdited([name], [home])).find(Boolean);
  if (own === undefined || file === undefined) {
    const loose = firstEdited([name, ...(engineModules.get(name) ?? [])], [...dirs, dir]);
    if (loose !== undefined) return { own, ...edited(loose, `you have no model of ${name} that uses it`) };
    const cfg = models.find((model) => model.cfg !== undefined && !isBundledModel(model, project))?.cfg;
    const reason = `your ${name}.tla is a copy of the bundled one, so the trace did not use this model. To use it, pass --spec and --cfg`;
    return { own, passedOver: cfg === undefined ? undefined : { file: cfg, reason } };
  }
  if (ballots !== undefined || (engine !== 'spec' && engine !== 'tlc'))
    return { own, ...edited(file, '--engine or --ballots selects it') };
  if (own instanceof InputError) return { own, wins: true };
  return once([own], () => tryOwn(own, file, context));
}

function edited(file: string, obstacle: string): Decision {
  const reason = `it differs from the bundled module, which was used because ${obstacle}. To use yours, pass its model with --spec`;
  return { passedOver: { file, reason } };
}

function ambiguity(name: string, models: readonly OwnModel[]): InputError {
  const list = models.map((model) => `${model.spec} with ${cfgOf(model)}`).join(', or ');
  const message = `the model of ${name} may be ${list}: choose one with --spec and --cfg, or --exclude the others`;
  return new InputError('options', message);
}

async function tryOwn(own: OwnModel, file: string, context: ValidationContext): Promise<Decision> {
  const { spec, libraries } = own;
  const { engine, constant } = context.options;
  const { expired } = context.search;
  const cfg = cfgOf(own);
  if (!existsSync(cfg)) return { own, ...edited(file, `there is no ${cfg}`) };
  try {
    if (engine !== 'tlc')
      return {
        own,
        wins: true,
        opened: await openSpecification({ spec, cfg, libraries, constant, expired }),
      };
    await openModule(spec, cfg, libraries, undefined, expired);
  } catch (thrown) {
    const error = asInputError(thrown);
    // A timeout, a false ASSUME or a wrong option must not end in a pass against another module.
    if (!['limit', 'assumption', 'options'].includes(error.code))
      return { own, ...edited(file, `yours cannot be loaded (${formatError(error)})`) };
  }
  return { own, wins: true };
}

const textOf = (path: string): string => readTextSync(path).replaceAll('\r\n', '\n').trim();

/** A file that cannot be read is not known to be a copy. */
function differs(file: string, text: string): boolean {
  try {
    return textOf(file) !== text;
  } catch {
    return true;
  }
}

function isBundledModel(model: OwnModel, project: Project): boolean {
  const entry = project.models.find(({ name }) => `${name}.tla` === basename(model.spec));
  return [model.spec, cfgOf(model)].every((file) => {
    const bundled = entry && join(folderOf(project, entry), `${entry.name}${extname(file)}`);
    return bundled !== undefined && existsSync(bundled) && !differs(file, textOf(bundled));
  });
}

/** The bundled modules among these and those that they use, by name. */
function bundledTexts(roots: readonly string[], project: Project): ReadonlyMap<string, string> {
  const entry = project.models.find(({ name }) => name === roots[0]);
  const dirs = [...(entry ? [folderOf(project, entry)] : []), project.specs];
  const texts = new Map<string, string>();
  const names = new Set(roots);
  for (const name of names) {
    const file = dirs.map((dir) => join(dir, `${name}.tla`)).find(existsSync);
    if (file === undefined) continue;
    const text = textOf(file);
    texts.set(name, text);
    for (const used of referencedModules(text)) names.add(used);
  }
  return texts;
}

/** Lists the user's edited module if the run got its verdict from the bundled one. */
export async function withPassedOverModule(
  report: TraceReport,
  header: Header | undefined,
  context: ValidationContext,
): Promise<TraceReport> {
  // Only a model of the user's has its cfg file in the report.
  if (report.cfg !== undefined || report.verdict === 'could not tell') return report;
  const headers = report.files.map((file) => ({ spec: report.spec, ...header, place: { file } }));
  for (const one of [...(header ? [header] : []), ...headers]) {
    const decision = await chooseModule(one, context);
    const { own, wins } = decision;
    const { passedOver } =
      wins === true && own !== undefined && !(own instanceof InputError)
        ? edited(own.named, 'the header or mapping of the run is in another directory')
        : decision;
    if (passedOver === undefined) continue;
    const { file, reason } = passedOver;
    const check = { kind: 'cfg', name: file, status: 'waived', waiver: 'left-out', reason } as const;
    return { ...report, unchecked: [...(report.unchecked ?? []), check] };
  }
  return report;
}
