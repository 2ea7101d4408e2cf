/** The sources of a model's modules by name, the name of its root, and its cfg file. */
export interface Model {
  readonly root: string;
  readonly texts: { readonly [name: string]: string };
  readonly cfg: string;
}
