interface VitestWorker {
  readonly filepath?: string;
  readonly config?: {
    readonly setupFiles?: readonly string[];
    readonly coverage?: { readonly enabled?: boolean };
  };
}

export interface TestRunner {
  /** The files from which all of the user's code is imported. Undefined if the runner may load others. */
  readonly entries: readonly string[] | undefined;
  readonly mayCollectCoverage: boolean;
}

/** Knows vitest, and Node with or without tsx. */
export function testRunner(): TestRunner {
  const vitest: VitestWorker | undefined = Reflect.get(globalThis, '__vitest_worker__');
  const hasNodeCoverage = process.env['NODE_V8_COVERAGE'] !== undefined;
  if (vitest?.filepath !== undefined)
    return {
      entries: [vitest.filepath, ...(vitest.config?.setupFiles ?? [])],
      mayCollectCoverage: hasNodeCoverage || vitest.config?.coverage?.enabled !== false,
    };
  const [, main] = process.argv;
  const flags = [...process.execArgv, process.env['NODE_OPTIONS']].join(' ');
  const hasPreload = /(?:^| )(?:-r|--require|--import)[ =](?!\S*\btsx\b)/.test(flags);
  if (main === undefined || main.includes('node_modules') || hasPreload)
    return { entries: undefined, mayCollectCoverage: true };
  return { entries: [main], mayCollectCoverage: hasNodeCoverage };
}
