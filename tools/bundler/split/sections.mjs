// Reads from the bytes of a WebAssembly program what Binaryen does not tell.

const [CUSTOM, CODE] = [0, 10];
/** The subsection of the section "name" that names the functions. */
const FUNCTION_NAMES = 1;
const HEADER_BYTES = 8;

/**
 * Returns the unsigned LEB128 number at a position, and the position after it.
 * @param {Buffer} bytes
 * @param {number} at
 */
export function number(bytes, at) {
  let value = 0;
  for (let length = 0; length < 5; length++) {
    const byte = bytes.readUInt8(at + length);
    value += (byte & 127) * 128 ** length;
    if (byte < 128) return [value, at + length + 1];
  }
  throw new Error("The program has a number of more than five bytes.");
}

/**
 * @param {Buffer} program
 * @param {number} offset Where the first section starts.
 */
export function sections(program, offset = HEADER_BYTES) {
  const all = [];
  for (let at = offset; at < program.length; ) {
    const [size, start] = number(program, at + 1);
    all.push({ id: program[at], whole: program.subarray(at, start + size), content: program.subarray(start, start + size) });
    at = start + size;
  }
  return all;
}

/**
 * Returns the program without its custom sections, which hold the names of its functions.
 * @param {Buffer} program
 */
export const withoutNames = (program) =>
  Buffer.concat([program.subarray(0, HEADER_BYTES), ...sections(program).filter(({ id }) => id !== CUSTOM).map(({ whole }) => whole)]);

/**
 * Returns the content of a custom section after its title.
 * @param {Buffer} program
 * @param {string} name
 */
export function customSection(program, name) {
  const title = Buffer.from([name.length, ...Buffer.from(name)]);
  return sections(program).find(({ id, content }) => id === CUSTOM && title.equals(content.subarray(0, title.length)))?.content.subarray(title.length);
}

/**
 * Returns the code of each function that a program defines.
 * @param {Buffer} program
 */
export function functionBodies(program) {
  const code = sections(program).find(({ id }) => id === CODE)?.content;
  if (!code) return [];
  const bodies = [];
  for (let [, at] = number(code, 0); at < code.length; ) {
    const [size, start] = number(code, at);
    at = start + size;
    bodies.push(code.subarray(start, at));
  }
  return bodies;
}

/**
 * Returns the names of a program's functions by their indexes, which start with the imports.
 * @param {Buffer} program
 */
export function functionNames(program) {
  const section = customSection(program, "name");
  const map = section && sections(section, 0).find(({ id }) => id === FUNCTION_NAMES)?.content;
  /** @type {string[]} */
  const names = [];
  if (!map) return names;
  for (let [, at] = number(map, 0); at < map.length; ) {
    const [index, afterIndex] = number(map, at);
    const [length, start] = number(map, afterIndex);
    at = start + length;
    names[index] = map.toString("utf8", start, at);
  }
  return names;
}
