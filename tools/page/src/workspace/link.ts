// The fragment of the page's address: `#VIEW/ROOT/INITIAL/STEP/…?at=2&off=GUARD&eval=EXPRESSION&files=TOKEN`.
import { exampleRun } from '../run/examples.js';
import type { ModelSource, OpenedFile } from '../types.js';
import { pack, placeOf, remember, unpack } from './packed.js';
import {
  changedFiles,
  entryWorkspace,
  hasGivenRun,
  hasRootModule,
  type Library,
  newWorkspace,
  originalOf,
  type Workspace,
} from './workspace.js';

export interface Address {
  readonly view: string;
  readonly route: readonly string[];
  readonly query: URLSearchParams;
}

/** Follows the root if the link ends with files. Without it, a link that has lost its end would show the bundled ones. */
const hasFilesMark = '*';

export const damaged =
  'This link is incomplete or damaged, so it cannot be shown. Copy it again, with its end.';

const notInPage = (name: string): string =>
  `This link is for ${name}, which is not in this page. Open its files.`;

/** @throws Error if the fragment ends inside a percent escape */
export function parseAddress(hash: string): Address {
  const [path = '', query] = hash.replace(/^#/, '').split(/\?(.*)/s);
  try {
    const [view = '', ...route] = path.split('/').map(decodeURIComponent);
    return { view, route, query: new URLSearchParams(query) };
  } catch {
    throw new Error(damaged);
  }
}

export const formatRoute = (segments: readonly string[]): string =>
  `#${segments.map(encodeURIComponent).join('/')}`;

/** The tokens of the files that the page does not have by itself. */
function fileTokens(
  { entry, source, traces }: Workspace,
  library: Library,
): { traces?: string; files?: string } {
  const original = originalOf(library, source.root, entry);
  const { root: _, files: __, ...fields } = source;
  const changed = changedFiles(source, original.source).filter(({ name }) => name.endsWith('.tla'));
  const isChanged = changed.length > 0 || source.cfg !== original.source.cfg;
  return {
    ...(traces !== original.traces && { traces: pack(traces, traces) }),
    ...(isChanged && { files: pack(source, { ...fields, changed }) }),
  };
}

/** The least durable of the places in which the files of a workspace are kept. */
export function placeOfFiles(workspace: Workspace, library: Library): ReturnType<typeof placeOf> {
  const places = new Set(Object.values(fileTokens(workspace, library)).map(placeOf));
  return (['memory', 'tab'] as const).find((place) => places.has(place)) ?? 'link';
}

export function linkTo(view: string, workspace: Workspace, library: Library): string {
  const { source, path, off, expressions, find, from, at, event, action, line } = workspace;
  const tokens = fileTokens(workspace, library);
  const entry =
    library.entries.length === 0 ? undefined : (library.entries[workspace.entry ?? -1]?.name ?? '');
  const fields = {
    entry,
    find: find === true ? 1 : undefined,
    from,
    at,
    event,
    action,
    line,
    off,
    eval: expressions,
  };
  const query = Object.entries({ ...fields, ...tokens }).flatMap(([name, value]) =>
    [value ?? []].flat().map((item) => `${name}=${encodeURIComponent(item)}`),
  );
  const root = source.root + (Object.keys(tokens).length > 0 ? hasFilesMark : '');
  return formatRoute([view, root, ...path]) + (query.length === 0 ? '' : `?${query.join('&')}`);
}

const toIndex = (text: string | null | undefined): number | undefined =>
  /^-?\d+$/.test(text ?? '') ? Number(text) : undefined;

/**
 * The workspace that the address of a view with a run describes. An address that names none keeps the current one.
 *
 * @throws Error if the page does not have what the address refers to
 */
export function workspaceAt(
  { view, route, query }: Address,
  current: Workspace,
  library: Library,
): Workspace {
  if (view === 'code') return codeWorkspace(route, current, library);
  const [name = '', ...path] = route;
  const entry = query.get('entry');
  const named = entry === null ? undefined : library.entries.findIndex((other) => other.name === entry);
  if (entry && named === -1) throw new Error(notInPage(entry));
  const index = named ?? (view === 'counterexample' ? library.firstEntry : undefined);
  if (name === '') {
    if (index !== undefined) return entryWorkspace(library, index);
    return view === 'refinement' ? withExample(current, library) : current;
  }
  const root = name.replace(hasFilesMark, '');
  const isEmbedded = library.entries[library.firstEntry]?.source.root === root;
  const files = filesAt(name, query, library, index ?? (isEmbedded ? library.firstEntry : -1));
  if (view === 'refinement') {
    const [guards = '', at, ...steps] = path;
    const off = guards.split(' ').filter((id) => id !== '' && id !== '-');
    return withExample({ ...files, off, at: toIndex(at), path: steps }, library);
  }
  const isSearch = path[0] === 'find';
  return {
    ...files,
    at: toIndex(query.get('at')),
    event: toIndex(query.get('event')),
    from: toIndex(query.get('from')),
    line: toIndex(query.get('line')),
    path: isSearch ? [] : path,
    find: isSearch || query.has('find'),
    off: query.getAll('off'),
    expressions: query.getAll('eval'),
    action: query.get('action') ?? undefined,
  };
}

/** A bundled model without a run gets one that chooses a value. */
function withExample(workspace: Workspace, { bundled }: Library): Workspace {
  const { source, entry, traces, find } = workspace;
  const isIdle = hasGivenRun(workspace) && entry === undefined && traces.length === 0 && find !== true;
  return isIdle && bundled.isBundled(source, source.root)
    ? { ...workspace, path: exampleRun(source.root) }
    : workspace;
}

/** `#code/ACTION/LINE` */
function codeWorkspace([action, line]: readonly string[], current: Workspace, library: Library): Workspace {
  const { module } = library.bundled.actions.find(({ name }) => name === action) ?? {};
  if (module === undefined) return withExample(current, library);
  const root = module === 'Paxos' ? 'MCPaxosTiny' : `MC${module}`;
  const workspace = current.source.root === root ? current : newWorkspace(library.bundled.source(root));
  return { ...workspace, action, line: toIndex(line) };
}

function filesAt(name: string, query: URLSearchParams, library: Library, index: number): Workspace {
  const root = name.replace(hasFilesMark, '');
  const entry = index < 0 ? undefined : index;
  let { source, traces } = originalOf(library, root, entry);
  const filesToken = query.get('files');
  const tracesToken = query.get('traces');
  if (name !== root && filesToken === null && tracesToken === null) throw new Error(damaged);
  if (tracesToken !== null) traces = remember(filesOf(unpack(tracesToken), tracesToken), tracesToken);
  if (filesToken !== null) {
    // A link must not narrow the search, because no file would show that.
    const {
      changed,
      onlyProperties: _,
      ...fields
    } = Object(unpack(filesToken)) as Partial<ModelSource> & { changed?: unknown };
    const modules = filesOf(changed, filesToken).map((file) => [file.name, file.text] as const);
    const files = { ...source.files, ...Object.fromEntries(modules) };
    source = remember({ ...fields, root: source.root, cfg: String(fields.cfg), files }, filesToken);
  }
  const isKnown = entry !== undefined || hasRootModule(source) || traces.length > 0;
  if (!isKnown || source.root !== root) throw new Error(notInPage(root));
  return newWorkspace(source, { entry, traces });
}

const isFile = (file: Partial<OpenedFile> | null): boolean =>
  typeof file?.name === 'string' && typeof file.text === 'string';

function filesOf(data: unknown, token: string): readonly OpenedFile[] {
  if (Array.isArray(data) && data.every(isFile)) return data as OpenedFile[];
  const missing = 'The files of this link were too large for it, and this tab has no copy. Open them again.';
  throw new Error(placeOf(token) === 'link' ? damaged : missing);
}
