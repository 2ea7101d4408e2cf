import { key } from '@synod/tla';
import { groupFiles, rootModule } from './opened-files.js';
import type { ModelSource, OpenedFile, ValidatedTrace } from './types.js';
import type { ActionTexts } from './views/code.js';

/** A group of models in the specification menu. */
export interface ModelGroup {
  readonly group: string;
  readonly models: readonly {
    readonly root: string;
    readonly title: string;
    readonly description?: string;
  }[];
}

/** The data that `build.mjs` embeds in the page as JSON. */
export interface BundledFiles {
  /** The .tla and .cfg files, keyed by file name. */
  readonly specs: { readonly [file: string]: string };
  /** The models of `synod study`. Each solves consensus, so it must always be able to give an answer. */
  readonly studyModels: readonly string[];
  readonly modelGroups: readonly ModelGroup[];
  readonly actions: readonly ActionTexts[];
  /** The TypeScript of the definitions that refinement mappings use, by names such as `Paxos!votes`. */
  readonly mappings: { readonly [definition: string]: string };
  readonly exampleTrace: OpenedFile;
  /** The result of validating the example trace. */
  readonly exampleResult: ValidatedTrace;
}

/** Provides access to the embedded models and the example trace. */
export class BundledContent {
  readonly #files: BundledFiles;

  constructor(files: BundledFiles) {
    this.#files = files;
  }

  get modelGroups(): readonly ModelGroup[] {
    return this.#files.modelGroups;
  }

  /** The title and description of a model. The title of a user's model is its name. */
  modelInfo(root: string): ModelGroup['models'][number] {
    const info = this.modelGroups.flatMap(({ models }) => models).find((model) => model.root === root);
    return info ?? { root, title: root };
  }

  source(root: string): ModelSource {
    const { specs, studyModels } = this.#files;
    const goal = studyModels.includes(root) && { alwaysPossible: 'Answers' };
    return { root, files: specs, cfg: specs[`${root}.cfg`] ?? '', ...goal };
  }

  get actions(): readonly ActionTexts[] {
    return this.#files.actions;
  }

  /** The TypeScript of a refinement mapping. Undefined if there is none, or if the model's module is not the bundled one. */
  transcription({ files }: ModelSource, module: string, name: string): string | undefined {
    const { specs, mappings } = this.#files;
    return files[`${module}.tla`] === specs[`${module}.tla`] ? mappings[`${module}!${name}`] : undefined;
  }

  get exampleTrace(): OpenedFile {
    return this.#files.exampleTrace;
  }

  get exampleResult(): ValidatedTrace {
    return this.#files.exampleResult;
  }

  /**
   * Picks the specification for a set of opened files: an opened TLA+ module if there is one, or else the
   * specification named in the trace header or the log mapping.
   *
   * @throws Error if the files do not determine a specification
   */
  sourceForFiles(files: readonly OpenedFile[]): ModelSource {
    const { specs } = this.#files;
    const { modules, cfgs, mapping, traces } = groupFiles(files);
    const { root: userRoot, cfg } = rootModule(modules, cfgs);
    if (userRoot !== undefined) {
      const openedModules = Object.fromEntries(modules.map(({ name, text }) => [name, text]));
      return { root: userRoot, files: { ...specs, ...openedModules }, cfg: cfg?.text ?? '' };
    }
    const cfgRoot = cfg?.name.replace(/\.cfg$/, '');
    if (cfg !== undefined && `${cfgRoot}.tla` in specs)
      return { ...this.source(cfgRoot ?? ''), cfg: cfg.text };
    const [trace] = traces;
    if (trace === undefined) throw new Error('Open a .tla file or a trace together with this file.');
    const { spec = 'Paxos', model, constants } = parseHeader(mapping?.text ?? firstLine(trace.text));
    if (model === undefined && cfg === undefined && ['ObservedRaft', 'ObservedLog'].includes(spec))
      throw new Error(
        `The viewer cannot validate a trace of ${spec}. Run "synod validate TRACE --html report.html", which shows the violated rule and its lines.`,
      );
    const baseModel = [model, `MC${spec}`, spec === 'Paxos' ? 'MCPaxosTiny' : spec].find(
      (name) => `${name}.cfg` in specs,
    );
    if (baseModel === undefined)
      throw new Error(
        `The specification ${spec} is not bundled. Open ${spec}.tla and its cfg file together with the trace.`,
      );
    const base = this.source(baseModel);
    if (cfg !== undefined) return { ...base, cfg: cfg.text };
    if (baseModel === model || constants === undefined) return base;
    // A generated wrapper module that extends the bundled model. Its cfg file has the trace's constants.
    const root = 'Logged';
    const text = `---- MODULE ${root} ----\nEXTENDS ${baseModel}\n====`;
    return {
      root,
      files: { ...specs, [`${root}.tla`]: text },
      cfg: cfgForTrace(base.cfg, constants, trace.text),
      quotedConstants: Object.keys(constants).filter((name) => formatConstant(constants[name]).includes('"')),
    };
  }
}

interface TraceHeader {
  readonly spec?: string;
  readonly model?: string;
  readonly constants?: { readonly [name: string]: unknown };
}

const firstLine = (text: string): string => text.trimStart().split('\n', 1)[0] ?? '';

/** Parses a trace header or a log mapping file. Returns an empty header if the text is not JSON. */
function parseHeader(text: string): TraceHeader {
  try {
    return (JSON.parse(text.trimStart()) ?? {}) as TraceHeader;
  } catch {
    return {};
  }
}

/** Rewrites a cfg file to use the trace's constants, and a `Ballot` set that covers every ballot in the trace. */
function cfgForTrace(
  baseCfg: string,
  constants: NonNullable<TraceHeader['constants']>,
  trace: string,
): string {
  const ballots = [...trace.matchAll(/"(?:b|bal)"\s*:\s*(\d{1,4})\b/g)].map(([, ballot]) => Number(ballot));
  const maxBallot = ballots.reduce((a, b) => Math.max(a, b), 1);
  const overrides = { Ballot: Array.from({ length: maxBallot + 1 }, (_, ballot) => ballot), ...constants };
  return Object.entries(overrides).reduce(
    (cfg, [name, value]) =>
      cfg.replace(
        new RegExp(`^(\\s*${name} =) .*`, 'm'),
        (_, start: string) => `${start} ${formatConstant(value)}`,
      ),
    baseCfg,
  );
}

/** Formats a constant from a trace header as TLA+: identifiers become model values, and arrays become sets. */
function formatConstant(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(formatConstant).join(', ')}}`;
  if (typeof value === 'object' && value !== null && '#set' in value) return formatConstant(value['#set']);
  return typeof value === 'string' && !/^[A-Za-z]\w*$/.test(value) ? key(value) : String(value);
}
