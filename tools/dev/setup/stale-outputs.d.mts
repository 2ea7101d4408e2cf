export declare function removeStaleOutputs(root: string): void;
