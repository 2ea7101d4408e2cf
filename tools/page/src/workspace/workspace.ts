import type { BundledContent } from '../bundled-files.js';
import type {
  ModelSource,
  OpenedFile,
  SpecificationViewState,
  StateText,
  ValidatedTrace,
  Verdict,
} from '../types.js';

/** The files and the run that all views show. A link carries all of it but `states` and `caption`. */
export interface Workspace {
  /** The index of the embedded entry that it began as. */
  readonly entry?: number | undefined;
  readonly source: ModelSource;
  /** The files of one recorded run, and their mapping. */
  readonly traces: readonly OpenedFile[];
  /** The ids of the guards that are switched off. */
  readonly off: readonly string[];
  readonly expressions: readonly string[];
  /** The id of an initial state, followed by step labels. If empty, the run is that of the trace or the entry. */
  readonly path: readonly string[];
  /** Set if the run leaves the trace at this index. `path` then has only the labels of the later steps. */
  readonly from?: number | undefined;
  /** The states along `path`. They identify its steps until those have been numbered for the current source. */
  readonly states?: readonly StateText[] | undefined;
  /** The selected position, counted in events while the run is that of a trace. Undefined for the end. */
  readonly at?: number | undefined;
  /** The position in the Traces view, while the run is not that of the trace it shows. */
  readonly event?: number | undefined;
  /** Whether to search for a counterexample, which then takes the place of the run. */
  readonly find?: boolean | undefined;
  /** A bundled action to show instead of the selected step's, and a line of it to highlight. */
  readonly action?: string | undefined;
  readonly line?: number | undefined;
  readonly caption?: { readonly verdict: Verdict; readonly summary: string } | undefined;
}

/** A model, a trace or a set of files that a command has embedded in the page. */
export interface Entry extends Pick<Workspace, 'source' | 'traces'> {
  readonly name: string;
  readonly result?: ValidatedTrace | undefined;
  readonly checked?: SpecificationViewState | undefined;
}

/** What a link can refer to without carrying it. */
export interface Library {
  readonly bundled: BundledContent;
  readonly entries: readonly Entry[];
  /** The entry to show first, or -1. */
  readonly firstEntry: number;
  /** Why the embedded files cannot be opened. */
  readonly problem?: string | undefined;
}

export const noTraces: readonly OpenedFile[] = [];

/** The source of a trace whose specification the page does not have. No module can have its name. */
export const noModel: ModelSource = { root: 'No model', files: {}, cfg: '' };

export function newWorkspace(source: ModelSource, rest: Partial<Workspace> = {}): Workspace {
  return { source, traces: noTraces, off: [], expressions: [], path: [], ...rest };
}

/** The workspace of an entry or, if there is none, that of Paxos. */
export function entryWorkspace({ bundled, entries }: Library, index: number): Workspace {
  const entry = entries[index];
  if (entry === undefined) return newWorkspace(bundled.source('MCPaxosTiny'));
  const { source, traces, checked: { path = [], states = [], find } = {} } = entry;
  return newWorkspace(source, { entry: index, traces, find, path: states.length > 0 ? [] : path });
}

/** The files that the page has before any is opened or edited. */
export function originalOf(
  { bundled, entries }: Library,
  root: string,
  entry: number | undefined,
): Pick<Workspace, 'source' | 'traces'> {
  return entries[entry ?? -1] ?? { source: bundled.source(root), traces: noTraces };
}

/** The modules and the cfg file of a source, as far as they differ from those of another. */
export function changedFiles(source: ModelSource, original: ModelSource): readonly OpenedFile[] {
  const modules = Object.entries(source.files).filter(([name, text]) => text !== original.files[name]);
  const cfg = source.cfg === original.cfg ? [] : [[`${source.root}.cfg`, source.cfg] as const];
  return [...modules, ...cfg].map(([name, text]) => ({ name, text }));
}

export const hasRootModule = ({ root, files }: ModelSource): boolean => Object.hasOwn(files, `${root}.tla`);

/** Whether the run is that of the trace or the entry, because the user has made none. */
export const hasGivenRun = ({ path, from }: Workspace): boolean => path.length === 0 && from === undefined;
