/** What the URL holds: `#refinement/ROOT/GUARDS/POSITION/INITIAL/STEP/…`. */
export interface RefinementRoute {
  readonly root: string;
  /** The ids of the removed guards. */
  readonly removed: readonly string[];
  /** Undefined for the end of the run. */
  readonly position: number | undefined;
  readonly path: readonly string[];
}

const noGuards = '-';

/** The run that a model opens with, if the URL has none. */
const exampleRuns: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'MCPaxosTiny',
    ['0', 'Phase1a(0)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(0, v1)', 'Phase2b(a1)', 'Phase2b(a2)'],
  ],
]);

export function exampleRun(root: string): readonly string[] {
  return exampleRuns.get(root) ?? [];
}

export function parseRefinementRoute(route: readonly string[], defaultRoot: string): RefinementRoute {
  const [root = '', guards = '', position = '', ...path] = route;
  return {
    root: root || defaultRoot,
    removed: guards.split(' ').filter((id) => id !== '' && id !== noGuards),
    position: /^\d+$/.test(position) ? Number(position) : undefined,
    path,
  };
}

export function formatRefinementRoute({ root, removed, position, path }: RefinementRoute): readonly string[] {
  return [root, removed.join(' ') || noGuards, String(position ?? ''), ...path];
}
