// Compares the user's modules with the bundled ones of the same name, for `chooseRoute`.
import { existsSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { folderOf, type Project } from '@synod/models/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node/internal';
import { referencedModules } from '@synod/tlc/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';
import { asInputError } from '../run/run-stream.js';
import { cfgOf, findModels, findNamedModules, type OwnModel } from './find-models.js';

type Header = Pick<TraceHeader, 'place'> & Partial<Pick<TraceHeader, 'spec' | 'model'>>;

interface Rivalry {
  /** The user's model of that name, or the question to ask if several fit. */
  readonly own?: OwnModel | InputError | undefined;
  /** Whether `own` is used even if Synod has a module of that name. */
  readonly wins?: boolean;
  /** The user's file that a verdict of the bundled module does not cover. */
  readonly passedOver?: { readonly file: string; readonly reason: string } | undefined;
}

/** The modules that an engine loads besides the one in the header. */
const engineModules: ReadonlyMap<string, readonly string[]> = new Map([
  ['ObservedPaxos', ['ObservedPaxosTrace', 'ObservedPaxosReplay']],
]);

type Memo = <T>(key: readonly unknown[], compute: () => T) => T;

const memos = new WeakMap<Settings, Map<string, unknown>>();

/** The runs of one validation share its options, and so the results. */
export async function findOwnModule(
  { model, spec, place }: Header,
  context: ValidationContext,
): Promise<Rivalry> {
  const { options } = context;
  const known = memos.get(options) ?? new Map<string, unknown>();
  memos.set(options, known);
  const once: Memo = <T>(key: readonly unknown[], compute: () => T) =>
    known.getOrInsertComputed(JSON.stringify(key), compute) as T;
  const dir = dirname(place.file ?? '');
  const decision = async (name = '', isModel = false): Promise<Rivalry> =>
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
): Promise<Rivalry> {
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
  if (own instanceof InputError || existsSync(cfgOf(own))) return { own, wins: true };
  return { own, ...edited(file, `there is no ${cfgOf(own)}`) };
}

export function edited(file: string, obstacle: string): Rivalry {
  const reason = `it differs from the bundled module, which was used because ${obstacle}. To use yours, pass its model with --spec`;
  return { passedOver: { file, reason } };
}

function ambiguity(name: string, models: readonly OwnModel[]): InputError {
  const list = models.map((model) => `${model.spec} with ${cfgOf(model)}`).join(', or ');
  const message = `the model of ${name} may be ${list}: choose one with --spec and --cfg, or --exclude the others`;
  return new InputError('options', message);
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
