import type { Vocabulary } from '@synod/spec';
import type { Json } from '@synod/tla';

export type { AnyVocabulary, Vocabulary } from '@synod/spec';

/** The name of an action. */
export type ActionName<V extends Vocabulary> = keyof V['actions'] & string;

/** The values of all or some variables. An object constrains only the keys that it has (docs/trace-format.md). */
export type Observed<V extends Vocabulary> = { readonly [variable in V['variables']]?: Json };
