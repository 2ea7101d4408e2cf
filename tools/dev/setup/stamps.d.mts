export type Scope = 'cli' | 'workspace';

export declare function isInstalled(root: string, scope: Scope): boolean;
export declare function isBuilt(root: string, scope: Scope): boolean;
export declare function beginBuild(root: string, scope: Scope): () => void;
export declare function changedPackages(root: string): readonly string[];
