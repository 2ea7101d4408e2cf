import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  headerConstants,
  type Judging,
  type Model,
  madeOnce,
  type TlcModel,
  type Trace,
} from '@synod/conformance/internal';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError, key } from '@synod/tla';
import { keeper } from '../open/cache.js';
import { bundled, chooseModels, nothingNamed, openBundled, openNamed } from '../open/specification.js';
import type { ValidateOptions } from './command.js';

/** The model that an execution is held against. */
export type Target = Model | Judging;

/** Which engine judges a trace, and against what. */
export type Choice =
  | { readonly engine: 'graph' | 'model' | 'spec'; readonly target: Target }
  | {
      readonly engine: 'tlc';
      readonly model: TlcModel;
      /** Explains why a trace diverges, if something beside TLC can. */
      readonly target: Target | undefined;
    };

/** Chooses for each trace. What was opened once serves all traces. */
export function chooser(
  openProject: () => Promise<Project>,
  options: ValidateOptions,
): (trace: Trace) => Promise<Choice> {
  const kept = new Map<string, Promise<Target>>();
  const once = (name: string, open: () => Promise<Target>): Promise<Target> => madeOnce(kept, name, open);
  const { graph, spec, engine } = options;
  return async (trace) => {
    // Runs of the replicated log are judged before anybody chooses.
    if (engine === 'window')
      throw new InputError('options', '--engine window judges whole runs of ReplicatedLog only');
    if ((graph ?? spec) !== undefined) {
      const chosen = engine ?? (graph === undefined ? 'spec' : 'graph');
      if (graph === undefined && (chosen === 'graph' || chosen === 'model')) {
        const message = `--engine ${chosen} does not judge by --spec alone: leave --engine out, and the specification is compiled`;
        throw new InputError('options', message);
      }
      const target = (): Promise<Target> => once('own', () => openNamed(openProject, options));
      if (chosen !== 'tlc') return { engine: chosen, target: named(await target(), chosen) };
      return {
        engine: chosen,
        model: ownModel(options),
        target: graph === undefined ? undefined : await target(),
      };
    }
    const project = await openProject();
    const name = options.model ?? trace.header.model;
    const byTypeScript = async (module: string, of?: ModelEntry): Promise<Target> => {
      const { typeScriptTarget } = await import('../open/typescript-target.js');
      const { openModel } = await import('@synod/models/internal');
      return typeScriptTarget(project, module, of && (await openModel(project, of)), options.ballots);
    };
    if (name === undefined) {
      const module = trace.header.spec;
      if (
        engine !== 'model' ||
        module === undefined ||
        !(await transcriptions()).transcribedModules.includes(module)
      )
        throw nothingNamed('this trace is for', trace.header.place.file);
      return { engine, target: await once(module, () => byTypeScript(module)) };
    }
    const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
    const keep = keeper(name, options.fresh === true);
    const byGraph = (): Promise<Target> => once(`graph ${name}`, () => openBundled(project, name, keep));
    const hasExport = existsSync(join(project.traces, name, 'manifest.json'));
    if (engine === 'tlc') {
      const model = await bundledModel(project, entry, trace);
      return { engine, model, target: hasExport ? await byGraph() : undefined };
    }
    // Without an export, a model is too large to be checked whole: it lends its constants to traces that give none.
    const isBounded =
      options.ballots === undefined && (hasExport || !(await transcriptions()).isTranscribed(entry));
    const chosen = engine ?? (isBounded ? 'spec' : 'model');
    if (chosen === 'graph') return { engine: chosen, target: await byGraph() };
    if (chosen === 'model')
      return { engine: chosen, target: await once(`model ${name}`, () => byTypeScript(entry.module, entry)) };
    const file = join(folderOf(project, entry), `${name}.tla`);
    const { openSpecification } = await import('@synod/conformance');
    const target = await once(`spec ${name}`, () =>
      openSpecification({ spec: file, name, keep }).then((model) => bundled(model, entry)),
    );
    return { engine: chosen, target: named(target, chosen) };
  };
}

/** Says of a compiled module that it is one. */
function named(target: Target, engine: Choice['engine']): Target {
  return engine === 'spec' ? { ...target, name: `${target.name}, compiled` } : target;
}

/** Most traces are judged without the specifications in TypeScript, which are not loaded for them. */
async function transcriptions() {
  const { isTranscribed, transcribedModules, transcriptionOf } = await import('@synod/models/internal');
  return { isTranscribed, transcribedModules, transcriptionOf };
}

async function bundledModel(project: Project, entry: ModelEntry, trace: Trace): Promise<TlcModel> {
  const { constantNames } = (await transcriptions()).transcriptionOf(entry.module).specification;
  const constants = Object.entries(headerConstants(trace, constantNames)).map(
    ([name, value]) => [name, key(value)] as const,
  );
  return {
    folder: folderOf(project, entry),
    module: entry.name,
    cfg: join(folderOf(project, entry), `${entry.name}.cfg`),
    spec: entry.module,
    constants: new Map(constants),
  };
}

function ownModel({ spec, cfg, library }: ValidateOptions): TlcModel {
  if (spec === undefined) {
    throw new InputError(
      'options',
      '--engine tlc needs the module: name it with --spec, and its cfg file with --cfg',
    );
  }
  const module = basename(spec, '.tla');
  return { folder: dirname(spec), module, cfg: cfg ?? join(dirname(spec), `${module}.cfg`), library };
}
