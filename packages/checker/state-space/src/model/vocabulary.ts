import type { Vocabulary } from '@synod/spec';
import type { Json } from '@synod/tla';

export type { AnyVocabulary, Vocabulary } from '@synod/spec';

/** The name of an action. */
export type ActionName<V extends Vocabulary> = keyof V['actions'] & string;

/** The type that `synod types` generated for a variable; `unknown` if the generated interface `V` has no `state`. */
type VariableType<V, Name> = V extends { readonly state: infer State }
  ? Name extends keyof State
    ? State[Name]
    : unknown
  : unknown;

/**
 * The values of all or some variables, in the trace format. An object constrains only the keys that it has
 * (docs/reference/trace-format.md).
 */
export type Observed<V extends Vocabulary> = {
  readonly [Name in V['variables']]?: Lenient<VariableType<V, Name>>;
};

/** The values of all variables in a state of the specification, in the trace format and with their generated types. */
export type EncodedState<V extends Vocabulary> = Required<EncodedValues<V>>;

type EncodedValues<V extends Vocabulary> = {
  readonly [Name in V['variables']]?: Encoded<VariableType<V, Name>>;
};

/**
 * Json for a variable without a generated type, and otherwise `any`. Programs both assign any Json to such a value and
 * read it as its generated type, and only `any` allows both. The intersection keeps it assignable for a generic `T`.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- see above
type Lenient<T> = Encoded<T> & (unknown extends T ? Encoded<T> : any);

/**
 * The values of all or some variables, as a program stores them: with Sets, Maps and bigints, or in the trace format.
 */
export type ObservedState<V extends Vocabulary> =
  { readonly [Name in V['variables']]?: Observable<VariableType<V, Name>> } | EncodedValues<V>;

/** The trace-format (JSON) encoding of a type that `synod types` generated. */
type Encoded<T> = unknown extends T
  ? Json
  : T extends bigint
    ? { readonly '#bigint': string }
    : T extends ReadonlySet<infer Element>
      ? { readonly '#set': readonly Encoded<Element>[] }
      : T extends ReadonlyMap<infer Key, infer Value>
        ? { readonly '#map': readonly (readonly [Encoded<Key>, Encoded<Value>])[] }
        : { readonly [Key in keyof T]: Encoded<T[Key]> };

/**
 * All accepted representations of a value of a generated type. Literals are widened, because a program uses
 * `Set<string>` where the model has, say, `Set<'a1' | 'a2'>`. The actual values are compared at run time.
 */
type Observable<T> = unknown extends T
  ? TraceValue
  : T extends string
    ? string
    : T extends boolean
      ? boolean
      : T extends number | bigint
        ? number | bigint | { readonly '#bigint': string }
        : T extends object
          ? ObservableCollection<T>
          : never;

type ObservableCollection<T> =
  T extends ReadonlySet<infer Element>
    ? ObservableSet<Observable<Element>>
    : T extends ReadonlyMap<infer Key, infer Value>
      ? ObservableFunction<Key, Value>
      : T extends readonly unknown[]
        ?
            | ObservableSequence<{ readonly [Index in keyof T]: Observable<T[Index]> }>
            | ObservableFunction<number, T[number]>
        :
            | { readonly [Key in keyof T]?: Observable<T[Key]> | undefined }
            | ObservableFunction<string, T[keyof T]>;

type ObservableSet<Element> =
  | ReadonlySet<Element>
  | { readonly '#set': readonly Element[] }
  | { readonly '#contains': readonly Element[] };

type ObservableSequence<Elements> = Elements | { readonly '#tup': Elements };

type ObservableFunction<Key, Value> =
  | ReadonlyMap<Observable<Key>, Observable<Value>>
  | { readonly '#map': readonly (readonly [Observable<Key>, Observable<Value>])[] }
  // `length` excludes arrays and strings, whose indices start at 0.
  | (Key extends number ? { readonly [key: number]: Observable<Value>; readonly length?: never } : never);

/** JSON extended with bigints, Sets and Maps. Sets and Maps are compared by content. */
export type TraceValue =
  | Json
  | bigint
  | ReadonlySet<TraceValue>
  | ReadonlyMap<TraceValue, TraceValue>
  | readonly TraceValue[]
  | { readonly [field: string]: TraceValue };
