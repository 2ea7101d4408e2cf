/** The texts that embed-content.mjs embeds, keyed by a path such as `chapters/README.md`. */
export declare const content: { readonly [path: string]: string };
