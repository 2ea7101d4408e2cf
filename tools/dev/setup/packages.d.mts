type Targets = Readonly<Record<string, string | { readonly types: string; readonly default: string }>>;

/** The fields of a package.json that are read here. */
export interface PublishedManifest {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly description: string;
  readonly exports: Targets;
  readonly imports?: Targets;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

export interface PublishedPackage {
  /** Relative to the root. */
  readonly dir: string;
  readonly manifest: PublishedManifest;
}

export interface EntryPoint {
  readonly name: string;
  readonly dir: string;
  readonly types: string;
  readonly module: string;
}

export declare const recommendedEntryPoints: readonly string[];
export declare function entryPoints(root: string): EntryPoint[];
export declare function recommendedEntries(root: string): EntryPoint[];
export declare function packageDirs(root: string): string[];
export declare function packageDir(root: string, name: string): string;
export declare function workspacePackages(root: string): PublishedPackage[];
export declare function publishedPackages(root: string): PublishedPackage[];

export declare function rootManifest(root: string): {
  readonly version: string;
  readonly exports: Readonly<Record<string, unknown>>;
  readonly dependencies: Readonly<Record<string, string>>;
};
