/** Recognizes the addresses and names that are reserved for documentation (RFC 5737, RFC 3849 and RFC 2606). */

const examplePattern =
  /^(?:192\.0\.2|198\.51\.100|203\.0\.113)\.\d{1,3}$|^2001:0?db8:|(?:^|\.)(?:example(?:\.(?:com|net|org))?|invalid)$/i

export const isReservedForExamples = (host: string): boolean => examplePattern.test(host)
