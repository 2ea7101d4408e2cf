import { type OptionKinds, rejectOptions } from '@synod/tla/internal';

export type ConstantOption = Pick<SpecificationOptions, 'constant'>;

/** Where a specification's other files are. Every function that takes the path of a TLA+ module has these options. */
export interface SpecificationOptions {
  /** The cfg file, as a path or a `file:` URL. Default: `NAME.cfg` next to `NAME.tla`. */
  readonly cfg?: string | { readonly href: string } | undefined;
  /** Overrides constants of the cfg file, in its syntax: `['N=3', 'Node={a, b}']`. An unknown name is an error. */
  readonly constant?: readonly string[] | undefined;
  /** Directories and archives (jar, zip) to search for modules that are not next to the specification. */
  readonly libraries?: readonly (string | { readonly href: string })[] | undefined;
  /** An alias of `libraries`, for paths. */
  readonly library?: readonly string[] | undefined;
}

export const specificationOptionKinds: OptionKinds<SpecificationOptions> = {
  cfg: 'path',
  constant: 'strings',
  libraries: 'paths',
  library: 'paths',
};

/** The kind of the option `timeoutMs`. */
export const timeoutKind: readonly [string, (value: unknown) => boolean] = [
  'a positive number',
  (value) => typeof value === 'number' && value > 0,
];

/** The value of an option that has two names. @throws InputError `options` if both are given */
export function eitherOption<Options, Name extends keyof Options & string>(
  options: Options,
  name: Name,
  alias: Name,
): Options[Name] {
  if (options[name] !== undefined && options[alias] !== undefined)
    rejectOptions(`"${alias}" is an alias of "${name}": pass only one of them`);
  return options[name] ?? options[alias];
}

/** The search path, as paths or the texts of file URLs. */
export function librariesOf(options: SpecificationOptions): readonly string[] | undefined {
  return eitherOption(options, 'libraries', 'library')?.map((path) =>
    typeof path === 'string' ? path : path.href,
  );
}
