/** The fields of a package.json that are read here. */
export interface PublishedManifest {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly description: string;
  readonly exports: Readonly<Record<string, unknown>>;
  readonly dependencies?: Readonly<Record<string, string>>;
}

export interface PublishedPackage {
  /** Relative to the root. */
  readonly folder: string;
  readonly manifest: PublishedManifest;
}

export declare function packageFolders(root: string): string[];
export declare function packageFolder(root: string, name: string): string;
export declare function publishedPackages(root: string): PublishedPackage[];

/** The `exports` and `dependencies` that the top-level package.json must have. */
export declare function wholeManifest(root: string): {
  readonly exports: Readonly<Record<string, unknown>>;
  readonly dependencies: Readonly<Record<string, string>>;
};
