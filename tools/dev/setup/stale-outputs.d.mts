export declare function removeStaleOutputs(root: string, changed?: readonly string[]): void;
