// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// Holds the newest checkpoint of one Tanji ledger. Anybody may send an anchor, but enough members
/// must have signed it, and the ledger can only grow. There is no owner, no upgrade and no pause.
/// docs/formats.md, "Anchors on a chain", describes slots and signed bytes.
contract TanjiAnchors {
    struct Head {
        uint64 size; // leaves of the ledger at the newest anchor
        uint64 chain; // chain id
        uint48 blockNumber; // block of the newest anchor
        uint32 anchors; // how many were accepted
        uint32 signerSet; // 1 for the first signers, one more after each replacement
        uint16 threshold; // signatures that are needed
    }

    Head public head; // slot 0
    bytes32 public root; // slot 1
    bytes32 public running; // slot 2: a hash over the ledger id and all anchors
    bytes32 public note; // slot 3: SHA-256 of the signed checkpoint
    bytes32 public ledger; // slot 4
    mapping(address => uint256) public signerSetOf; // slot 5: the last set to which a signer belongs

    /// `previous` is the block of the anchor before, so that all can be found without a search.
    event Anchored(uint64 indexed size, bytes32 root, bytes32 note, uint64 previous);
    event Signers(uint32 indexed signerSet, uint16 threshold, address[] signers);

    error SizeNotLarger(uint64 size);
    error SignaturesNeeded(uint16 threshold);
    error NotASigner(address recovered);
    error SignersNotAscending(address signer);
    error ThresholdInvalid();

    constructor(bytes32 ledgerId, address[] memory signers, uint16 threshold) {
        ledger = ledgerId;
        running = ledgerId;
        head.chain = uint64(block.chainid);
        _setSigners(1, signers, threshold);
    }

    /// Each signature has 64 bytes (EIP-2098). They are in ascending order of the signers' addresses.
    function anchor(uint64 size, bytes32 newRoot, bytes32 newNote, bytes calldata signatures) external {
        Head memory current = head;
        if (size <= current.size) revert SizeNotLarger(current.size);
        _check(
            keccak256(
                abi.encodePacked(
                    "tanji/anchor@v1\n", uint64(block.chainid), address(this), size, newRoot, newNote
                )
            ),
            signatures,
            current
        );
        emit Anchored(size, newRoot, newNote, current.blockNumber);
        current.size = size;
        current.chain = uint64(block.chainid);
        current.blockNumber = uint48(block.number);
        current.anchors += 1;
        head = current;
        root = newRoot;
        note = newNote;
        running = keccak256(abi.encodePacked(running, size, newRoot, newNote));
    }

    /// Signed by the present signers. The number of their set keeps old signatures from being used again.
    function replaceSigners(address[] calldata signers, uint16 threshold, bytes calldata signatures) external {
        Head memory current = head;
        _check(
            keccak256(
                abi.encodePacked(
                    "tanji/signers@v1\n",
                    uint64(block.chainid),
                    address(this),
                    current.signerSet,
                    threshold,
                    signers
                )
            ),
            signatures,
            current
        );
        _setSigners(current.signerSet + 1, signers, threshold);
    }

    function _check(bytes32 digest, bytes calldata signatures, Head memory current) private view {
        if (signatures.length != 64 * uint256(current.threshold)) revert SignaturesNeeded(current.threshold);
        address last;
        for (uint256 next = 0; next < signatures.length; next += 64) {
            bytes32 r;
            uint256 sAndParity;
            // Cheaper than slices, which check the length again.
            assembly ("memory-safe") {
                r := calldataload(add(signatures.offset, next))
                sAndParity := calldataload(add(add(signatures.offset, next), 32))
            }
            address signer = ecrecover(
                digest,
                uint8(27 + (sAndParity >> 255)),
                r,
                bytes32(sAndParity & (type(uint256).max >> 1))
            );
            // An invalid signature gives the address 0, which is in no set.
            if (signerSetOf[signer] != current.signerSet) revert NotASigner(signer);
            if (signer <= last) revert SignersNotAscending(signer);
            last = signer;
        }
    }

    function _setSigners(uint32 signerSet, address[] memory signers, uint16 threshold) private {
        if (threshold == 0 || threshold > signers.length) revert ThresholdInvalid();
        address last;
        for (uint256 i = 0; i < signers.length; ++i) {
            if (signers[i] <= last) revert SignersNotAscending(signers[i]);
            last = signers[i];
            signerSetOf[last] = signerSet;
        }
        head.signerSet = signerSet;
        head.threshold = threshold;
        emit Signers(signerSet, threshold, signers);
    }
}
