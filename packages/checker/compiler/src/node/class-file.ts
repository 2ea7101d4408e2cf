import { basename } from 'node:path';
import { InputError } from '@synod/tla';

/** What a compiled Java class refers to. */
interface ClassFile {
  /** The classes that it names, including itself, such as `tlc2/overrides/Json`. */
  readonly classes: readonly string[];
  /** The `module` elements of its annotations, such as `@TLAPlusOperator(identifier = "Op", module = "M")`. */
  readonly modules: readonly string[];
  /** Its public static methods. A descriptor has the types of the parameters and of the result. */
  readonly methods: readonly { readonly name: string; readonly descriptor: string }[];
}

const tags = { utf8: 1, long: 5, double: 6, class: 7 } as const;

/** The size in bytes of a constant after its tag, if it is not 4 (Java Virtual Machine Specification, section 4.4). */
const constantBytes: Readonly<Record<number, number>> = {
  5: 8,
  6: 8,
  7: 2,
  8: 2,
  15: 3,
  16: 2,
  19: 2,
  20: 2,
};

/** @throws InputError `java-override` if the bytes are not a class file, because what it overrides is then unknown */
export function readClassFile(content: Uint8Array, file: string): ClassFile {
  try {
    return parseClassFile(Buffer.from(content));
  } catch (cause) {
    const message = `cannot read the Java class ${basename(file)}, which may override operators. Check the model with "synod tlc", or remove the class`;
    throw new InputError('java-override', message, { file }, { cause });
  }
}

function parseClassFile(bytes: Buffer): ClassFile {
  if (bytes.readUInt32BE(0) !== 0xcafebabe) throw new RangeError('not a class file');
  const strings = new Map<number, string>();
  const classes: number[] = [];
  let offset = 10;
  for (let index = 1; index < bytes.readUInt16BE(8); index++) {
    const [tag, operand] = [bytes.readUInt8(offset), bytes.readUInt16BE(offset + 1)];
    if (tag === tags.utf8) strings.set(index, bytes.toString('utf8', offset + 3, offset + 3 + operand));
    if (tag === tags.class) classes.push(operand);
    if (tag === tags.long || tag === tags.double) index += 1;
    offset += 1 + (tag === tags.utf8 ? 2 + operand : (constantBytes[tag] ?? 4));
  }
  const methods = publicStaticMethods(bytes, offset, strings);
  // An annotation's string element is the index of its name, the tag `s`, and the index of its value.
  const modules: number[] = [];
  for (; offset + 5 <= bytes.length; offset++) {
    if (bytes[offset + 2] === 's'.charCodeAt(0) && strings.get(bytes.readUInt16BE(offset)) === 'module')
      modules.push(bytes.readUInt16BE(offset + 3));
  }
  const toStrings = (indexes: readonly number[]): readonly string[] =>
    indexes.flatMap((index) => strings.get(index) ?? []);
  return { classes: toStrings(classes), modules: toStrings(modules), methods };
}

const publicStatic = 0x0009;

/** @param start the end of the constant pool, which is followed by the class's flags, names and interfaces (section 4.1) */
function publicStaticMethods(
  bytes: Buffer,
  start: number,
  strings: ReadonlyMap<number, string>,
): ClassFile['methods'] {
  let offset = start + 8 + 2 * bytes.readUInt16BE(start + 6);
  const readShort = (): number => {
    offset += 2;
    return bytes.readUInt16BE(offset - 2);
  };
  const readMember = (): ClassFile['methods'] => {
    const flags = readShort();
    const name = strings.get(readShort()) ?? '';
    const descriptor = strings.get(readShort()) ?? '';
    for (let attributes = readShort(); attributes > 0; attributes--)
      offset += 6 + bytes.readUInt32BE(offset + 2);
    return (flags & publicStatic) === publicStatic ? [{ name, descriptor }] : [];
  };
  for (let fields = readShort(); fields > 0; fields--) readMember();
  return Array.from({ length: readShort() }, readMember).flat();
}
