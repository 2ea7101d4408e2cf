import type { OptionKinds } from '@synod/tla/internal';

export type ConstantOption = Pick<SpecificationOptions, 'constant'>;

/** Where a specification's other files are. Every function that takes the path of a TLA+ module has these options. */
export interface SpecificationOptions {
  /** The cfg file, as a path or a `file:` URL. Default: `NAME.cfg` next to `NAME.tla`. */
  readonly cfg?: string | { readonly href: string } | undefined;
  /** Overrides constants of the cfg file, in its syntax: `['N=3', 'Node={a, b}']`. An unknown name is an error. */
  readonly constant?: readonly string[] | undefined;
  /** Directories and archives (jar, zip) to search for modules that are not next to the specification. */
  readonly libraries?: readonly (string | { readonly href: string })[] | undefined;
}

export const specificationOptionKinds: OptionKinds<SpecificationOptions> = {
  cfg: 'path',
  constant: 'strings',
  libraries: 'paths',
};

/** The kind of the option `timeoutMs`. */
export const timeoutKind: readonly [string, (value: unknown) => boolean] = [
  'a positive number',
  (value) => typeof value === 'number' && value > 0,
];

/** The search path, as paths or the texts of file URLs. */
export function librariesOf(options: SpecificationOptions): readonly string[] | undefined {
  return options.libraries?.map((path) => (typeof path === 'string' ? path : path.href));
}
